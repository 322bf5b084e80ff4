package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.chart.ChartExport;
import dev.usagetelemetry.collector.figures.chart.Export;
import dev.usagetelemetry.collector.figures.chart.Labels;
import dev.usagetelemetry.collector.figures.chart.Metric;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Subject;
import dev.usagetelemetry.collector.figures.chart.Subject.Standard;
import dev.usagetelemetry.collector.figures.chart.Table;
import dev.usagetelemetry.collector.figures.chart.Table.Column;
import dev.usagetelemetry.collector.figures.deprecations.DeprecationExport;
import dev.usagetelemetry.collector.figures.exposure.ExposureExport;
import dev.usagetelemetry.collector.figures.fields.FieldExport;
import dev.usagetelemetry.collector.figures.inventory.InventoryExport;
import dev.usagetelemetry.collector.figures.services.ServicesExport;
import dev.usagetelemetry.collector.figures.use.UseExport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Converts all figures into Prometheus metrics and {@code query} tables. */
public final class Exports {

  private static final Set<Subject> WITH_HISTORY =
      Set.of(
          Standard.NODES,
          Standard.INSTALLATIONS,
          Standard.VERSIONS_OVER_TIME,
          Standard.SPREAD_OF_FIXES);

  private static final Metric NODES = new Metric("nodes", "Nodes that reported on that day");

  private static final Table PRODUCTS =
      new Table(
          "products",
          "Each product",
          Table.PRODUCT,
          new Column("name", "VARCHAR", "as people know it"),
          new Column("day", "DATE", "of the groups"),
          new Column("nodes", "BIGINT", "that reported on that day"));

  public static final Table CHANGES =
      new Table(
          "changes",
          "What has changed since a month before",
          Table.PRODUCT,
          new Column("words", "VARCHAR", "a sentence with its figures"));

  /**
   * The days that the chart of nodes lacks for too few messages, for the ready query {@code dips}.
   */
  private static final Table DAYS_WITH_FEW_NODES =
      new Table(
          "_days_with_few_nodes",
          "",
          Table.PRODUCT,
          new Column("day", "DATE", ""),
          new Column("fewer_than", "BIGINT", ""));

  public static final List<Metric> METRICS =
      Stream.of(
              List.of(NODES),
              ChartExport.METRICS,
              UseExport.METRICS,
              FieldExport.METRICS,
              DeprecationExport.METRICS,
              ExposureExport.METRICS,
              InventoryExport.METRICS,
              ServicesExport.METRICS)
          .flatMap(List::stream)
          .toList();

  /** The tables of the command {@code query}. They hide the same small groups as the page. */
  public static final List<Table> TABLES =
      Stream.of(
              List.of(PRODUCTS, CHANGES, DAYS_WITH_FEW_NODES),
              ChartExport.TABLES,
              UseExport.TABLES,
              FieldExport.TABLES,
              DeprecationExport.TABLES,
              ExposureExport.TABLES,
              InventoryExport.TABLES,
              ServicesExport.TABLES)
          .flatMap(List::stream)
          .toList();

  private Exports() {}

  public static Export of(Figures figures) {
    var export = new Export();
    for (var product : figures.products()) {
      add(product, export);
      for (var day : product.daysWithFewNodes()) {
        export.add(
            DAYS_WITH_FEW_NODES,
            Row.named(product.id()).withDate(day).with(figures.threshold().limit()));
      }
    }
    Optional.ofNullable(figures.inventory()).ifPresent(all -> InventoryExport.add(all, export));
    Optional.ofNullable(figures.services())
        .ifPresent(all -> ServicesExport.add(all, figures.threshold(), export));
    return export;
  }

  private static void add(Figures.ProductFigures product, Export to) {
    var id = product.id();
    to.add(NODES, product.nodes(), Labels.of("product", id));
    to.add(
        PRODUCTS,
        Row.named(id).withText(product.name()).withDate(product.day()).with(product.nodes()));
    product.changes().forEach(change -> to.add(CHANGES, Row.named(id).withText(change)));
    product.headlines().forEach(headline -> ChartExport.add(id, headline, to));
    for (var chart : product.charts()) {
      ChartExport.add(id, chart, to);
      if (WITH_HISTORY.contains(chart.subject())) {
        ChartExport.addHistory(id, chart, product.day(), to);
      }
    }
    product.uses().forEach(use -> UseExport.add(id, use, to));
    product.totals().forEach(total -> FieldExport.add(id, total, to));
    product.crosses().forEach(cross -> FieldExport.addCross(id, cross, to));
    product.deprecations().forEach(feature -> DeprecationExport.add(id, feature, to));
    Optional.ofNullable(product.exposure()).ifPresent(each -> ExposureExport.add(id, each, to));
  }
}
