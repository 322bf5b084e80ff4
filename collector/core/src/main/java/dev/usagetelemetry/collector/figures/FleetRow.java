package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One product in an organization's overview of all that it runs. */
final class FleetRow {

  private static final String COUNTS =
      "count(*), count(*) FILTER (%s), count(*) FILTER (uptime >= 90 * 86400)";

  /** Tests never stay, and after the day on which all ids change, nobody has an earlier one. */
  private static final String SILENT =
      """
      SELECT count(DISTINCT node) FROM %3$s
      WHERE day < DATE %1$s AND day >= greatest(DATE %1$s - 7, DATE %2$s) AND uptime >= 86400
        AND node NOT IN (SELECT node FROM %4$s)
      """;

  private FleetRow() {}

  static Row of(Product product, StoredDays days, PublicationPolicy policy) throws SQLException {
    var threshold = policy.threshold();
    var nodes = days.lastDay();
    var insecure = product.field("configuration", "insecure").isPresent();
    var counts =
        nodes
            .messages()
            .aggregate(
                COUNTS.formatted(
                    insecure ? DuckDb.quoteIdentifier("configuration.insecure") : "false"));
    var versions = versions(nodes.messages(), product, policy);
    return Row.named(product.name())
        .with(threshold.count(Rows.number(counts.get(0))))
        .with(threshold.countOrZero(versions.size()))
        .withText(
            versions.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null))
        .with(insecure ? threshold.countOrZero(Rows.number(counts.get(1))) : null)
        .with(threshold.countOrZero(Rows.number(counts.get(2))))
        .with(silent(product, days.messages(), nodes, threshold));
  }

  private static @Nullable Figure silent(
      Product product, Relation all, NodesOfDay nodes, Threshold threshold) throws SQLException {
    var idsFrom = DaySpan.ofIds(nodes.day()).from();
    if (!product.hasNodes() || !product.idsOutliveProcess() || !nodes.day().isAfter(idsFrom)) {
      return null;
    }
    var sql =
        SILENT.formatted(
            DuckDb.quoteLiteral(nodes.day()), DuckDb.quoteLiteral(idsFrom), all, nodes.messages());
    return threshold.countOrZero(Rows.number(Rows.of(all.connection(), sql).get(0).get(0)));
  }

  /** Nodes by version, as far as versions are shown. */
  private static Map<String, Long> versions(
      Relation nodes, Product product, PublicationPolicy policy) throws SQLException {
    var versions = new TreeMap<String, Long>(Comparator.reverseOrder());
    if (product.field("version").isEmpty()) {
      return versions; // such as a server whose jar does not state one
    }
    for (var row : nodes.where("version IS NOT NULL").select("version, count(*)", "GROUP BY 1")) {
      var shown = policy.shownVersion(product.id(), String.valueOf(row.get(0)));
      versions.merge(shown, Rows.number(row.get(1)), Long::sum);
    }
    return versions;
  }

  static Chart chart(List<Row> rows) {
    return new Chart(
        "fleet",
        "All products",
        "On the last complete day, or today if there is none: how many nodes and versions there"
            + " are, how many nodes are insecure, how many have not restarted for 90 days, and how"
            + " many reported in the week before but not on that day. Empty if a product does not"
            + " report it.",
        Kind.TABLE,
        List.of(
            "product",
            "nodes",
            "versions",
            "most common",
            "insecure",
            "up 90 days",
            "stopped reporting"),
        rows);
  }
}
