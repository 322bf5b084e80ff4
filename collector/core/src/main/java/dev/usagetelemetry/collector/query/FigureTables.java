package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.export.Point;
import dev.usagetelemetry.collector.figures.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.Exposure;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.Inventory;
import dev.usagetelemetry.collector.figures.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts the figures into tables. */
final class FigureTables {

  private final Map<String, List<Row>> rows = new HashMap<>();

  private FigureTables() {}

  static void create(Connection connection, Figures figures) throws SQLException {
    var tables = new FigureTables();
    figures.products().forEach(tables::add);
    Optional.ofNullable(figures.inventory()).ifPresent(tables::inventory);
    // One transaction, since a page has thousands of rows.
    connection.setAutoCommit(false);
    for (var table : Table.OF_FIGURES) {
      create(connection, table, tables.rows.getOrDefault(table.name(), List.of()));
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  private static void create(Connection connection, Table table, List<Row> rows)
      throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(table.create());
    }
    var places = "?, ".repeat(table.columns().size() - 1) + "?";
    try (var statement =
        connection.prepareStatement("INSERT INTO %s VALUES (%s)".formatted(table.name(), places))) {
      for (var row : rows) {
        var values = row.values();
        for (var at = 0; at < values.size(); at++) {
          statement.setObject(at + 1, values.get(at));
        }
        statement.execute();
      }
    }
  }

  private void add(ProductFigures product) {
    var id = Row.named(product.id());
    insert("products", id.withText(product.name()).withDate(product.day()).with(product.nodes()));
    for (var headline : product.headlines()) {
      var words = (headline.suffix() + " " + headline.words()).strip();
      insert(
          "headlines",
          id.withText(headline.id())
              .with(headline.number())
              .withText(words)
              .with(headline.atMost()));
    }
    for (var change : product.changes()) {
      insert("changes", id.withText(change));
    }
    for (var use : product.uses()) {
      insert(
          "uses",
          id.withText(use.field())
              .withText(use.among())
              .with(use.users())
              .with(use.percent())
              .with(use.perDay())
              .with(use.perDayAtMost()));
    }
    for (var total : product.totals()) {
      insert(
          "totals",
          id.withText(total.field())
              .withText(total.version().isEmpty() ? null : total.version())
              .with(total.overNodes())
              .with(total.atMost())
              .with(total.overInstallations()));
    }
    product.deprecations().forEach(feature -> deprecated(id, feature));
    Optional.ofNullable(product.exposure()).ifPresent(each -> exposure(id, each));
    for (var cross : product.crosses()) {
      cross(id, cross);
    }
    for (var chart : product.charts()) {
      var ofChart = id.withText(chart.id());
      if (chart.hasGroups()) {
        groups(ofChart, chart);
      }
      for (var point : Point.of(chart)) {
        insert(
            "trends",
            ofChart.withDate(point.since()).withText(point.series()).with(point.figure()));
      }
    }
  }

  private void deprecated(Row product, DeprecatedFeature feature) {
    var of =
        product
            .withText(feature.feature())
            .withText(feature.removal().isEmpty() ? null : feature.removal())
            .withText(feature.among());
    for (var week : feature.weeks()) {
      insert(
          "deprecations",
          of.withDate(week.since())
              .withDate(week.until())
              .with(week.users())
              .with(week.fewerThan())
              .with(week.reporting())
              .with(week.percent())
              .with(week.notReporting()));
    }
  }

  private void exposure(Row product, Exposure exposure) {
    for (var group : exposure.groups()) {
      var severity = group.severity() == null ? null : group.severity().word();
      var of = product.withText(group.state().word()).withText(severity);
      insert("exposure", of.withText(exposure.among()).with(group.count()).with(group.percent()));
    }
    for (var each : exposure.advisories()) {
      var of = product.withText(each.id()).withText(each.severity().word());
      var counted = of.withText(exposure.among()).with(each.count()).with(each.percent());
      insert("advisories", counted.withText(each.fixed()).withText(each.summary()));
    }
  }

  private void inventory(Inventory inventory) {
    insert("fleet_answers", Row.named("reported").with(inventory.nodes()).with(null).with(null));
    insert(
        "fleet_answers",
        Row.named("unrecognized").with(inventory.unrecognized()).with(null).with(null));
    for (var answer : inventory.answers()) {
      insert(
          "fleet_answers",
          Row.named(answer.question().id())
              .with(answer.yes())
              .with(answer.no())
              .with(answer.unknown()));
    }
    for (var item : inventory.versions()) {
      insert(
          "fleet_versions",
          Row.named(item.product())
              .withText(item.version())
              .withText(item.inside())
              .withText(item.java())
              .with(item.nodes())
              .with(item.insecure())
              .with(item.securityUnknown())
              .withText(item.support().word())
              .withDate(item.supportEnds()));
    }
    for (var java : inventory.java()) {
      insert(
          "fleet_java",
          Row.named(java.version())
              .with(java.nodes())
              .withText(java.support().word())
              .withDate(java.supportEnds()));
    }
  }

  private void groups(Row ofChart, Chart chart) {
    for (var at = 0; at < chart.rows().size(); at++) {
      var row = chart.rows().get(at);
      var installations = at < chart.installations().size() ? chart.installations().get(at) : null;
      insert("groups", ofChart.withText(row.name()).with(row.figure(1)).with(installations));
    }
  }

  /** Its id names both fields: {@code configuration.insecure by version}. */
  private void cross(Row product, Chart cross) {
    var fields = cross.id().split(" by ", 2);
    for (var row : cross.rows()) {
      var value = product.withText(fields[0]).withText(row.name()).withText(fields[1]);
      for (var column = 1; column < cross.columns().size(); column++) {
        insert("crosses", value.withText(cross.columns().get(column)).with(row.figure(column)));
      }
    }
  }

  private void insert(String table, Row row) {
    rows.computeIfAbsent(table, none -> new ArrayList<>()).add(row);
  }
}
