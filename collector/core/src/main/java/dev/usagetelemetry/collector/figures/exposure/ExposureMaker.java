package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.VersionIndex;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.exposure.Exposure.Group;
import dev.usagetelemetry.collector.figures.exposure.Exposure.OfAdvisory;
import dev.usagetelemetry.collector.figures.exposure.Exposure.State;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Counts the installations of a day that run an affected version. */
public final class ExposureMaker {

  private static final int MOST_LISTED = 200;

  /** Parts of installations do not add up exactly. */
  private static final double NONE = 1e-6;

  private final List<Advisory> advisories;
  private final Threshold threshold;
  private final VersionIndex index;

  /** The sums of all versions before each position of the index. */
  private final long[] nodes;

  private final double[] installations;
  private final boolean areInstallations;

  /**
   * Counts the versions. A cluster with two versions counts as a part of each.
   *
   * @param ofDay the nodes of the charts, so that a percentage tells of no other total
   * @param weight the fraction of an installation that a node is, as SQL; empty if that is unknown
   * @param advisories the most severe first
   */
  public ExposureMaker(
      NodesOfDay ofDay, Optional<String> weight, List<Advisory> advisories, Threshold threshold)
      throws SQLException {
    this.advisories = advisories;
    this.threshold = threshold;
    var columns = "coalesce(version, ''), count(*), sum(%s)".formatted(weight.orElse("0"));
    var rows = ofDay.messages().select(columns, "GROUP BY 1");
    this.index = new VersionIndex(rows.stream().map(row -> String.valueOf(row.get(0))).toList());
    this.nodes = new long[index.size() + 1];
    this.installations = new double[index.size() + 1];
    for (var row : rows) {
      var after = index.position(String.valueOf(row.get(0))) + 1;
      nodes[after] = Rows.number(row.get(1));
      installations[after] = Rows.real(row.get(2));
    }
    for (var at = 1; at <= index.size(); at++) {
      nodes[at] += nodes[at - 1];
      installations[at] += installations[at - 1];
    }
    this.areInstallations = threshold.nonZeroCount(Math.round(installations[index.size()])) != null;
  }

  public Exposure exposure() {
    var bySeverity = new EnumMap<Severity, BitSet>(Severity.class);
    var listed = new ArrayList<OfAdvisory>();
    for (var advisory : advisories) {
      var affected = index.affectedBy(advisory);
      bySeverity.computeIfAbsent(advisory.severity(), none -> new BitSet()).or(affected);
      if (listed.size() < MOST_LISTED) {
        row(advisory, share(affected)).ifPresent(listed::add);
      }
    }
    var groups = new ArrayList<Group>();
    var affected = new BitSet();
    for (var severity : Severity.values()) {
      var own = bySeverity.getOrDefault(severity, new BitSet());
      own.andNot(affected);
      affected.or(own);
      var share = share(own);
      groups.add(new Group(State.AFFECTED, severity, share.count(), share.percent()));
    }
    var unaffected =
        advisories.stream().allMatch(Advisory::isComplete) ? index.placed() : new BitSet();
    unaffected.andNot(affected);
    var unknown = new BitSet();
    unknown.set(0, index.size());
    unknown.andNot(affected);
    unknown.andNot(unaffected);
    groups.add(0, group(State.AFFECTED, affected));
    groups.add(group(State.UNAFFECTED, unaffected));
    groups.add(group(State.UNKNOWN, unknown));
    var among = areInstallations ? "installations" : "nodes";
    return new Exposure(among, List.copyOf(groups), List.copyOf(listed));
  }

  /** None if nobody is affected: that may be only because no version is known. */
  public static Optional<Headline> headline(Exposure exposure) {
    return Optional.ofNullable(exposure.groups().get(0).percent())
        .filter(percent -> !percent.isZero())
        .map(
            percent ->
                new Headline(
                    "versions.affected", percent, "%", "run a version with a known vulnerability"));
  }

  private Group group(State state, BitSet versions) {
    var share = share(versions);
    return new Group(state, null, share.count(), share.percent());
  }

  /** To list an advisory with a hidden count would tell that somebody runs one of its versions. */
  private static Optional<OfAdvisory> row(Advisory advisory, Proportion share) {
    var count = share.count();
    var percent = share.percent();
    if (count == null || percent == null || count.isZero()) {
      return Optional.empty();
    }
    var fixed = advisory.fixes().stream().map(String::valueOf).collect(Collectors.joining(", "));
    return Optional.of(
        new OfAdvisory(
            advisory.id(), advisory.severity(), count, percent, fixed, advisory.summary()));
  }

  private Proportion share(BitSet versions) {
    var seen = 0L;
    var parts = 0.0;
    var from = versions.nextSetBit(0);
    while (from >= 0) {
      var to = versions.nextClearBit(from);
      seen += nodes[to] - nodes[from];
      parts += installations[to] - installations[from];
      from = versions.nextSetBit(to);
    }
    // One node of a cluster is not nobody.
    var whole = parts < NONE ? 0 : Math.max(1, Math.round(parts));
    var share =
        areInstallations
            ? threshold.proportion(seen, whole, Math.round(installations[index.size()]))
            : threshold.proportion(seen, nodes[index.size()]);
    return requireNonNullElse(share, new Proportion(null, null));
  }
}
