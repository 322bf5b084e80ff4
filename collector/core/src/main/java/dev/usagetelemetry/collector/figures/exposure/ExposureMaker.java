package dev.usagetelemetry.collector.figures.exposure;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.VersionIndex;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.exposure.Exposure.Group;
import dev.usagetelemetry.collector.figures.exposure.Exposure.OfAdvisory;
import dev.usagetelemetry.collector.figures.exposure.Exposure.State;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the installations that run an affected version. It leaves out no node, however
 * short-lived.
 */
public final class ExposureMaker {

  private static final int MOST_LISTED = 200;

  /** Some nodes, and the installations that they add up to. */
  private record Some(long nodes, double installations) {
    static final Some NONE = new Some(0, 0);

    Some plus(Some other) {
      return new Some(nodes + other.nodes, installations + other.installations);
    }

    Some minus(Some other) {
      return new Some(nodes - other.nodes, installations - other.installations);
    }
  }

  private record Running(String version, Some all, Some shortLived) {}

  private final List<Advisory> advisories;
  private final Threshold threshold;
  private final VersionIndex index;

  /** The sums of all versions before each position of the index. */
  private final List<Some> all = new ArrayList<>(List.of(Some.NONE));

  private final List<Some> shortLived = new ArrayList<>(List.of(Some.NONE));
  private final boolean areInstallations;

  /**
   * Counts the versions. A cluster with two versions counts as a part of each.
   *
   * @param isShortLived as SQL
   * @param weight the fraction of an installation that a node is, as SQL; empty if that is unknown
   * @param advisories the most severe first
   */
  public ExposureMaker(
      NodesOfDay nodes,
      String isShortLived,
      Optional<String> weight,
      List<Advisory> advisories,
      Threshold threshold)
      throws SQLException {
    this.advisories = advisories;
    this.threshold = threshold;
    var columns =
        "coalesce(version, ''), count(*), sum(%1$s), count(*) FILTER (%2$s), sum(%1$s) FILTER (%2$s)"
            .formatted(weight.orElse("0"), isShortLived);
    var rows = new ArrayList<>(Records.of(Running.class, nodes.messages(), columns, "GROUP BY 1"));
    this.index = new VersionIndex(rows.stream().map(Running::version).toList());
    rows.sort(Comparator.comparingInt(row -> index.position(row.version())));
    for (var at = 0; at < rows.size(); at++) {
      all.add(all.get(at).plus(rows.get(at).all()));
      shortLived.add(shortLived.get(at).plus(rows.get(at).shortLived()));
    }
    this.areInstallations =
        threshold.nonZeroCount(Math.round(all.get(rows.size()).installations())) != null;
  }

  public Exposure exposure() {
    var bySeverity = byWorstSeverity();
    var byState = byState(bySeverity);
    var states = threshold.partition(counts(byState));

    var severities = states.divide(0, counts(bySeverity));
    var groups = new ArrayList<Group>();
    for (var state : State.values()) {
      groups.add(group(state, null, states.get(groups.size()), byState.get(groups.size())));
    }
    var parts = new ArrayList<Group>();
    for (var severity : Severity.values()) {
      parts.add(
          group(
              State.AFFECTED,
              severity,
              severities.get(parts.size()),
              bySeverity.get(parts.size())));
    }
    groups.addAll(1, parts);
    var listed =
        advisories.stream()
            .flatMap(
                advisory -> {
                  var versions = index.affectedBy(advisory);
                  var same = bySeverity.indexOf(versions);
                  return row(
                      advisory,
                      same < 0 ? states.within(0, count(versions, all)) : severities.get(same))
                      .stream();
                })
            .limit(MOST_LISTED)
            .toList();
    return new Exposure(areInstallations ? "installations" : "nodes", List.copyOf(groups), listed);
  }

  /** The positions of the versions, in the order of the severities. */
  private List<BitSet> byWorstSeverity() {
    var groups = new ArrayList<BitSet>();
    for (var severity : Severity.values()) {
      var own = new BitSet();
      advisories.stream()
          .filter(each -> each.severity() == severity)
          .map(index::affectedBy)
          .forEach(own::or);
      groups.forEach(own::andNot);
      groups.add(own);
    }
    return groups;
  }

  /** The same in the order of the states, the affected ones first. */
  private List<BitSet> byState(List<BitSet> bySeverity) {
    var affected = new BitSet();
    bySeverity.forEach(affected::or);
    var unaffected =
        advisories.stream().allMatch(Advisory::isComplete) ? index.placed() : new BitSet();
    unaffected.andNot(affected);
    var unknown = new BitSet();
    unknown.set(0, index.size());
    unknown.andNot(affected);
    unknown.andNot(unaffected);
    return List.of(affected, unaffected, unknown);
  }

  /** None if nobody is affected: that may be only because no version is known. */
  public static Optional<Headline> headline(Exposure exposure) {
    var affected = exposure.groups().get(0);
    return Optional.of(new Proportion(affected.count(), affected.percent(), affected.fewerThan()))
        .filter(share -> !share.isNobody())
        .map(
            share ->
                Headline.of(Exposure.HEADLINE, share, "run a version with a known vulnerability"));
  }

  private Group group(State state, @Nullable Severity severity, Proportion share, BitSet versions) {
    return new Group(
        state,
        severity,
        share.count(),
        share.percent(),
        share.fewerThan(),
        threshold.roundedPartOf(share, count(versions, shortLived)));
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

  private List<Long> counts(List<BitSet> groups) {
    return groups.stream().map(versions -> count(versions, all)).toList();
  }

  private long count(BitSet versions, List<Some> sums) {
    var some = Some.NONE;
    var from = versions.nextSetBit(0);
    while (from >= 0) {
      var to = versions.nextClearBit(from);
      some = some.plus(sums.get(to).minus(sums.get(from)));
      from = versions.nextSetBit(to);
    }
    // One node of a cluster is not nobody, and no estimate may lift a few nodes over the threshold.
    return areInstallations
        ? Math.min(some.nodes(), Math.max(1, Math.round(some.installations())))
        : some.nodes();
  }
}
