package dev.usagetelemetry.collector.figures.inventory;

import dev.usagetelemetry.collector.figures.chart.Export;
import dev.usagetelemetry.collector.figures.chart.Labels;
import dev.usagetelemetry.collector.figures.chart.Metric;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Table;
import dev.usagetelemetry.collector.figures.chart.Table.Column;
import dev.usagetelemetry.collector.suppression.Figure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the combined figures of all products into Prometheus metrics and {@code query} tables.
 */
public final class InventoryExport {

  private static final Column SUPPORT =
      new Column("support", "VARCHAR", "'supported', 'ended' or 'unknown', by --versions");
  private static final Column SUPPORT_ENDS =
      new Column("support_ends", "DATE", "the first day without support");

  private static final Metric FLEET_NODES =
      new Metric("fleet_nodes", "Nodes of all products, by their answer to a question");

  private static final Metric FLEET_VERSION_NODES =
      new Metric(
          "fleet_version_nodes", "Nodes that run a version, by itself or inside another product");
  private static final Metric FLEET_INSECURE_NODES =
      new Metric(
          "fleet_insecure_nodes",
          "Nodes of a version that are insecure, or whose security is unknown");
  private static final Metric FLEET_JAVA_NODES =
      new Metric("fleet_java_nodes", "Nodes of all products on a release of Java");

  public static final Table FLEET_ANSWERS =
      new Table(
          "fleet_answers",
          "The numbers at the top of \"All products\"",
          new Column(
              "question", "VARCHAR", "such as exposed, insecure, unsupported or unrecognized"),
          new Column(
              "nodes",
              "BIGINT",
              "for which the answer is yes; NULL in place of 0 if some are unknown"),
          new Column("others", "BIGINT", "nodes for which the answer is no"),
          new Column("unknown", "BIGINT", "nodes for which the answer is unknown"),
          new Column("fewer_than", "BIGINT", "NULL, since this table hides nothing"));

  private static final Table FLEET_VERSIONS =
      new Table(
          "fleet_versions",
          "The versions of all products and of their components",
          Table.PRODUCT,
          new Column("version", "VARCHAR", "or 'unknown'"),
          new Column("inside", "VARCHAR", "the product around a component, or NULL"),
          new Column("java", "VARCHAR", "its feature release"),
          new Column("nodes", "BIGINT", "with these values"),
          new Column("insecure", "BIGINT", "NULL in place of 0 if some are unknown"),
          new Column(
              "security_unknown",
              "BIGINT",
              "nodes whose messages do not say whether they are insecure"),
          SUPPORT,
          SUPPORT_ENDS);

  private static final Table FLEET_JAVA =
      new Table(
          "fleet_java",
          "The nodes of all products by their Java",
          new Column("java", "VARCHAR", "its feature release, or 'unknown'"),
          new Column("nodes", "BIGINT", "that run on it"),
          SUPPORT,
          SUPPORT_ENDS);

  public static final List<Metric> METRICS =
      List.of(FLEET_NODES, FLEET_VERSION_NODES, FLEET_INSECURE_NODES, FLEET_JAVA_NODES);
  public static final List<Table> TABLES = List.of(FLEET_ANSWERS, FLEET_VERSIONS, FLEET_JAVA);

  private InventoryExport() {}

  public static void add(Inventory inventory, Export to) {
    answer("reported", inventory.nodes(), null, null, to);
    answer("unrecognized", inventory.unrecognized(), null, null, to);
    for (var each : inventory.answers()) {
      answer(each.question().id(), each.yes(), each.no(), each.unknown(), to);
    }
    inventory.versions().forEach(item -> item(item, to));
    for (var java : inventory.java()) {
      var support = java.support().word();
      var labels = Labels.of("java", java.version()).and("support", support);
      to.add(FLEET_JAVA_NODES, java.nodes(), labels);
      var row = Row.named(java.version()).with(java.nodes());
      to.add(FLEET_JAVA, row.withText(support).withDate(java.supportEnds()));
    }
  }

  private static void answer(
      String question,
      @Nullable Figure yes,
      @Nullable Figure no,
      @Nullable Figure unknown,
      Export to) {
    var of = Labels.of("question", question);
    to.add(FLEET_NODES, yes, of.and("answer", "yes"));
    to.add(FLEET_NODES, no, of.and("answer", "no"));
    to.add(FLEET_NODES, unknown, of.and("answer", "unknown"));

    to.add(FLEET_ANSWERS, Row.named(question).with(yes).with(no).with(unknown).with(null));
  }

  private static void item(Inventory.Item item, Export to) {
    var labels =
        Labels.of("product", item.product())
            .and("inside", item.inside())
            .and("version", item.version())
            .and("java", item.java())
            .and("support", item.support().word());
    to.add(FLEET_VERSION_NODES, item.nodes(), labels);
    to.add(FLEET_INSECURE_NODES, item.insecure(), labels.and("answer", "yes"));
    to.add(FLEET_INSECURE_NODES, item.securityUnknown(), labels.and("answer", "unknown"));
    to.add(
        FLEET_VERSIONS,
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
}
