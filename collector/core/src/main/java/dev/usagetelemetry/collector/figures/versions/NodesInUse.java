package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;

/** Decides which short-lived nodes the charts of a day leave out, since they may be tests. */
public final class NodesInUse {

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
    this.keepsTests =
        policy.withTests()
            || days.span().days() == 1
            || everybody.messages().where("NOT " + days.isShortLived()).isEmpty();
    this.isInUse = keepsTests ? "true" : "(NOT %s)".formatted(days.isShortLived());
  }

  /**
   * The nodes that the charts of a day show.
   *
   * @param tests how many were left out
   */
  public record Charted(NodesOfDay nodes, long tests) {}

  /** The nodes of one group of versions. */
  private record OfVersion(int number, long inUse, long tests) {}

  /**
   * It has everybody if there is no other day, and all who run a new release: they cannot have been
   * up for long. No version but a snapshot loses all its nodes.
   */
  public Charted forCharts(VersionCounts versions) throws SQLException {
    if (keepsTests) {
      return new Charted(everybody, 0);
    }
    var inUse = "(%s OR (%s) IS TRUE)".formatted(isInUse, versions.isNewOn(everybody.day()));
    var byVersion = versions.ofDay(everybody.day());
    var version = versions.division(byVersion).groupNumber();
    var groups =
        Records.of(
            OfVersion.class, everybody.messages(), COUNTS.formatted(version, inUse), "GROUP BY 1");
    // The versions over time count everybody, so a reader can compute both halves of each.
    var split =
        groups.stream()
            .filter(group -> threshold.allowsRemoving(group.tests(), group.inUse()))
            .filter(
                group ->
                    group.inUse() > 0
                        || (group.number() > 0
                            && versions.isSnapshot(byVersion.labels().get(group.number() - 1))))
            .toList();
    if (split.isEmpty()) {
      return new Charted(everybody, 0);
    }
    var numbers = split.stream().map(OfVersion::number).toList();
    return new Charted(
        everybody.where("%s OR (%s) NOT IN %s".formatted(inUse, version, numbers)),
        split.stream().mapToLong(OfVersion::tests).sum());
  }

  /** Whether the vendor wants short-lived nodes counted, or nothing tells them from others. */
  public boolean countsEverybody() {
    return keepsTests;
  }
}
