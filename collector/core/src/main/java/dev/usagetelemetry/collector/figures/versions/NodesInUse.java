package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;

/** Separates the nodes in use on one day from {@link TestRuns}. */
public final class NodesInUse {

  /** The nodes of another day that were young on this one. That reads up to 60 files. */
  private static final String SEEN_AGAIN =
      """
      SELECT DISTINCT node FROM %3$s WHERE day <> DATE %1$s
        AND day BETWEEN DATE %1$s - %2$d AND DATE %1$s + %2$d
        AND node IN (SELECT node FROM %4$s)
      """;

  private static final String COUNTS = "%1$s, count(*) FILTER (%2$s), count(*) FILTER (NOT %2$s)";

  private final NodesOfDay everybody;
  private final Threshold threshold;
  private final boolean keepsTests;

  /** Whether a node is in use, as SQL. */
  private final String isInUse;

  public NodesInUse(StoredDays days, NodesOfDay everybody, PublicationPolicy policy)
      throws SQLException {
    this.everybody = everybody;
    this.threshold = policy.threshold();
    this.keepsTests = policy.withTests() || days.span().days() == 1;
    this.isInUse = keepsTests ? "true" : isInUse(days.messages(), everybody);
  }

  private static String isInUse(Relation all, NodesOfDay nodes) throws SQLException {
    var young = nodes.messages().where(TestRuns.IS_YOUNG);
    var sql = SEEN_AGAIN.formatted(DuckDb.quoteLiteral(nodes.day()), TestRuns.AROUND, all, young);
    return "(NOT %s OR node IN (FROM %s))"
        .formatted(TestRuns.IS_YOUNG, all.derive(sql).materialized());
  }

  /**
   * The nodes that the charts of a day show.
   *
   * @param tests how many were left out
   */
  public record Charted(NodesOfDay nodes, long tests) {}

  /** The nodes of one group of versions. */
  private record Counted(long number, long inUse, long tests) {}

  /**
   * It has everybody if there is no other day, and all who run a new release: they cannot have been
   * up for long.
   */
  public Charted forCharts(VersionCounts versions) throws SQLException {
    if (keepsTests) {
      return new Charted(everybody, 0);
    }
    var inUse = "(%s OR (%s) IS TRUE)".formatted(isInUse, versions.isNewOn(everybody.day()));
    var version = versions.division(versions.on(everybody.day())).groupNumber();
    var groups =
        Records.of(
            Counted.class, everybody.messages(), COUNTS.formatted(version, inUse), "GROUP BY 1");
    // The versions over time count everybody, so a reader can compute both halves of each.
    var split =
        groups.stream()
            .filter(group -> threshold.allowsRemoving(group.tests(), group.inUse()))
            .toList();
    if (split.isEmpty() || groups.stream().allMatch(group -> group.inUse() == 0)) {
      return new Charted(everybody, 0);
    }
    var numbers = split.stream().map(Counted::number).toList();
    return new Charted(
        everybody.where("%s OR (%s) NOT IN %s".formatted(inUse, version, numbers)),
        split.stream().mapToLong(Counted::tests).sum());
  }

  /**
   * To compare with another day's. It makes no exception for a version: tests that count on one day
   * only would look like a change. So its numbers must be published rounded.
   */
  public NodesOfDay forComparison() {
    return everybody.where(isInUse);
  }

  /** The same, but it has everybody if nothing tells tests apart. */
  public NodesOfDay forHeadlines() throws SQLException {
    var inUse = forComparison();
    return inUse.messages().isEmpty() ? everybody : inUse;
  }
}
