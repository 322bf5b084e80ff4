package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds releases after which nodes vanish: more of them than after other versions, for each day on
 * which a node ran it. The change of ids does not count, since each period of ids is read apart.
 */
public final class VanishedNodes {

  private static final int MONTHS = 60;

  /** How many days a node may be silent before it counts as gone. */
  private static final int PATIENCE = 7;

  private static final double CHANCE = 4;
  private static final double TIMES = 2;

  /**
   * For each version, the days on which nodes in use ran it, and how many were seen last with it.
   */
  private static final String SQL =
      """
      WITH nodes AS (
        SELECT node, max(day) AS last, arg_max(version, day) AS version, count(*) AS days,
          bool_and(%5$s) AS young
        FROM %6$s WHERE day BETWEEN DATE %1$s AND DATE %2$s AND %3$s GROUP BY node)
      SELECT version, sum(days), count(*) FILTER (last <= DATE %2$s - %4$d)
      FROM nodes WHERE version IS NOT NULL AND (days > 1 OR NOT young) GROUP BY 1
      """;

  private record Vanished(double days, long nodes) {

    Vanished plus(Vanished other) {
      return new Vanished(days + other.days, nodes + other.nodes);
    }
  }

  private VanishedNodes() {}

  /** A sentence about each such release. */
  public static List<String> words(
      StoredDays days, Product product, NodeIdentity identity, PublicationPolicy policy)
      throws SQLException {
    var versions = new HashMap<String, Vanished>();
    var data = days.span();
    var lately = DaySpan.until(data.to(), MONTHS).and(data).orElse(data);
    for (var ids : lately.byIds()) {
      var sql =
          SQL.formatted(
              DuckDb.quoteLiteral(ids.from()),
              DuckDb.quoteLiteral(ids.to()),
              identity.isNamed(),
              PATIENCE,
              TestRuns.IS_YOUNG,
              days.messages());
      for (var row : Rows.of(days.messages().connection(), sql)) {
        versions.merge(
            policy.shownVersion(product.id(), String.valueOf(row.get(0))),
            new Vanished(Rows.real(row.get(1)), Rows.number(row.get(2))),
            Vanished::plus);
      }
    }
    return words(versions, policy.threshold());
  }

  private static List<String> words(Map<String, Vanished> versions, Threshold threshold) {
    var all = versions.values().stream().reduce(new Vanished(0, 0), Vanished::plus);
    var words = new ArrayList<String>();
    versions.forEach(
        (version, vanished) -> {
          var others = new Vanished(all.days() - vanished.days(), all.nodes() - vanished.nodes());
          var expected = vanished.days() * others.nodes() / others.days();
          var isMore = vanished.nodes() - expected > CHANCE * Math.sqrt(Math.max(1, expected));
          var isMany = vanished.nodes() >= TIMES * expected;
          var nodes = threshold.rounded(vanished.nodes());
          if (isMore && isMany && nodes != null && !version.equals(Grouping.OTHER)) {
            var usual = threshold.extrapolated(others.nodes(), others.days(), vanished.days());
            words.add(
                "About %s nodes were never seen again after version %s, %s"
                    .formatted(
                        nodes,
                        version,
                        usual == null
                            ? "far more than usual"
                            : "where " + usual + " would be usual"));
          }
        });
    return words;
  }
}
