package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One product in an organization's overview of all that it runs. */
final class FleetRow {

  private static final String NODES =
      """
      SELECT count(*), count(*) FILTER (%s), count(*) FILTER (uptime >= 90 * 86400) FROM everybody
      """;

  private static final String VERSIONS =
      "SELECT version, count(*) FROM everybody WHERE version IS NOT NULL GROUP BY 1 ORDER BY 1";

  /** Tests never stay, and after the day on which all ids change, nobody has an earlier one. */
  private static final String SILENT =
      """
      SELECT count(DISTINCT node) FROM days
      WHERE day < DATE %1$s AND day >= greatest(DATE %1$s - 7, DATE %2$s) AND uptime >= 86400
        AND node NOT IN (SELECT node FROM everybody)
      """;

  private FleetRow() {}

  static List<@Nullable Object> of(
      Connection connection, Product product, PublicationPolicy policy, LocalDate day)
      throws SQLException {
    var insecure = product.field("configuration", "insecure").isPresent();
    var counts =
        Rows.of(
                connection,
                NODES.formatted(
                    insecure ? DuckDb.quoteIdentifier("configuration.insecure") : "false"))
            .get(0);
    var idsFrom = DaySpan.ofIds(day).from();
    var row = new ArrayList<@Nullable Object>();
    row.add(product.name());
    row.add(counts.get(0));
    var versions = versions(connection, product, policy);
    row.add((long) versions.size());
    row.add(
        versions.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse(null));
    row.add(insecure ? counts.get(1) : null);
    row.add(counts.get(2));
    row.add(
        product.hasNodes() && product.idsOutliveProcess() && day.isAfter(idsFrom)
            ? Rows.of(
                    connection,
                    SILENT.formatted(DuckDb.quoteLiteral(day), DuckDb.quoteLiteral(idsFrom)))
                .get(0)
                .get(0)
            : null);
    return row;
  }

  /** Nodes by version, as far as versions are shown. */
  private static Map<String, Long> versions(
      Connection connection, Product product, PublicationPolicy policy) throws SQLException {
    var versions = new TreeMap<String, Long>(Comparator.reverseOrder());
    if (product.field("version").isEmpty()) {
      return versions; // such as a server whose jar does not state one
    }
    for (var row : Rows.of(connection, VERSIONS)) {
      var shown = policy.shownVersion(product.id(), String.valueOf(row.get(0)));
      versions.merge(shown, Rows.number(row.get(1)), Long::sum);
    }
    return versions;
  }

  static Chart chart(List<List<@Nullable Object>> rows) {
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
