package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.export.Point;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Puts the figures into tables. */
final class FigureTables {

  private final Connection connection;

  private FigureTables(Connection connection) {
    this.connection = connection;
  }

  static void create(Connection connection, Figures figures) throws SQLException {
    try (var statement = connection.createStatement()) {
      for (var table : Table.OF_FIGURES) {
        statement.execute(table.create());
      }
    }
    var tables = new FigureTables(connection);
    // One transaction, since a page has thousands of rows.
    connection.setAutoCommit(false);
    for (var product : figures.products()) {
      tables.add(product);
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  private void add(ProductFigures product) throws SQLException {
    insert("products", product.id(), product.name(), product.day(), product.nodes());
    for (var headline : product.headlines()) {
      var words = (headline.suffix() + " " + headline.words()).strip();
      insert("headlines", product.id(), headline.id(), headline.number(), words, headline.atMost());
    }
    for (var change : product.changes()) {
      insert("changes", product.id(), change);
    }
    for (var use : product.uses()) {
      insert(
          "uses",
          product.id(),
          use.field(),
          use.among(),
          use.users(),
          use.percent(),
          use.perDay(),
          use.perDayAtMost());
    }
    for (var total : product.totals()) {
      insert(
          "totals",
          product.id(),
          total.field(),
          total.version().isEmpty() ? null : total.version(),
          total.overNodes(),
          total.atMost(),
          total.overInstallations());
    }
    for (var cross : product.crosses()) {
      cross(product, cross);
    }
    for (var chart : product.charts()) {
      if (chart.hasGroups()) {
        groups(product, chart);
      }
      for (var point : Point.of(chart)) {
        insert("trends", product.id(), chart.id(), point.since(), point.series(), point.number());
      }
    }
  }

  private void groups(ProductFigures product, Chart chart) throws SQLException {
    for (var at = 0; at < chart.rows().size(); at++) {
      var row = chart.rows().get(at);
      var installations = at < chart.installations().size() ? chart.installations().get(at) : null;
      insert("groups", product.id(), chart.id(), row.get(0), row.get(1), installations);
    }
  }

  /** Its id names both fields: {@code configuration.insecure by version}. */
  private void cross(ProductFigures product, Chart cross) throws SQLException {
    var fields = cross.id().split(" by ", 2);
    for (var row : cross.rows()) {
      for (var column = 1; column < row.size(); column++) {
        var by = cross.columns().get(column);
        insert("crosses", product.id(), fields[0], row.get(0), fields[1], by, row.get(column));
      }
    }
  }

  private void insert(String table, @Nullable Object... values) throws SQLException {
    var places = "?, ".repeat(values.length - 1) + "?";
    try (var statement =
        connection.prepareStatement("INSERT INTO %s VALUES (%s)".formatted(table, places))) {
      for (var at = 0; at < values.length; at++) {
        statement.setObject(at + 1, values[at]);
      }
      statement.execute();
    }
  }
}
