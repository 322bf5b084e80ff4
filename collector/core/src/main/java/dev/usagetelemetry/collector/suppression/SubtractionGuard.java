package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two charts from revealing a small group when they are read together. A reader can subtract
 * one chart's bar from another's bar that contains it, such as controllers from all brokers, or two
 * disjoint bars from all nodes. If that would leave only a few installations, the later chart is
 * rounded, or left out if they have too many nodes for rounding to hide.
 *
 * <p>A public chart has its installations, or else its nodes. A bar with both would mark the few
 * clusters in it. So would exact nodes alone, as when all other clusters have three nodes.
 */
public final class SubtractionGuard {

  /**
   * The nodes that a reader can count by subtracting the bars of two charts from each other or from
   * the total.
   *
   * @param installations the result of the same subtraction for the numbers of installations
   * @param condition an SQL condition that selects these nodes
   */
  private record Rest(long nodes, long installations, String condition) {}

  /**
   * A chart that is safe to publish.
   *
   * @param installations for each group, the installations with a node in it, or null if they are
   *     hidden. The list is empty if the chart is published without such numbers
   * @param isApproximate whether clusters whose nodes differ have made these numbers approximate
   */
  public record Guarded(
      Division division, List<@Nullable Proportion> installations, boolean isApproximate) {

    public @Nullable Proportion installationsAt(int group) {
      return installations.isEmpty() ? null : installations.get(group);
    }

    public @Nullable Figure installationCountAt(int group) {
      var share = installationsAt(group);
      return share == null ? null : share.count();
    }
  }

  private final List<Division> divisions;
  private final Overlaps overlaps;
  private final Rounder rounder;

  private SubtractionGuard(Relation nodes, List<Division> originals, Threshold threshold)
      throws SQLException {
    this.divisions = originals.stream().map(Division::withRestMerged).toList();
    this.overlaps = Overlaps.of(nodes, divisions);
    this.rounder = threshold.rounder();
  }

  /**
   * Returns the charts that may be published together. If two charts would reveal a small group by
   * subtraction, the later one in the list is rounded or left out.
   *
   * @param withInstallations whether the charts may count installations
   */
  public static List<Guarded> of(
      Relation nodes, List<Division> divisions, boolean withInstallations, Threshold threshold)
      throws SQLException {
    return new SubtractionGuard(nodes, divisions, threshold).guard(divisions, withInstallations);
  }

  private List<Guarded> guard(List<Division> originals, boolean mayCountInstallations)
      throws SQLException {
    var minGroup = rounder.minGroup();
    var all = new Headcount(overlaps.nodes(), (double) overlaps.installations(), 0);
    var guarded = new ArrayList<Guarded>();
    // Maps the index of each published chart to the multiple to which its counts are rounded, or to
    // 1 if they are left as they are.
    var steps = new TreeMap<Integer, Long>();
    var withInstallations = new BitSet();
    for (var second = 0; second < divisions.size(); second++) {
      var step = 1L;
      var hasInstallations = mayCountInstallations && divisions.get(second).hasEachNodeOnce();
      for (var first : steps.entrySet()) {
        for (var rest : rests(first.getKey(), second)) {
          hasInstallations &=
              !withInstallations.get(first.getKey()) || !isSmall(rest.installations);
          if (rest.nodes >= Math.max(step, first.getValue()) && isSmall(rest)) {
            step = rounder.limit(new Headcount(rest.nodes, 0, 0), all);
          }
        }
      }
      var division = originals.get(second);
      if (!hasInstallations && division.hasEachNodeOnce() && all.count() > all.atLeast()) {
        step = Math.max(step, minGroup);
      }
      if (step == 1) {
        steps.put(second, step);
        withInstallations.set(second, hasInstallations);
        guarded.add(
            hasInstallations
                ? withInstallations(second, division)
                : new Guarded(division, List.of(), false));
      } else if (step == minGroup || step < all.count()) {
        steps.put(second, step);
        var rounded = division.with(division.groups(), division.nodes().roundedTo(step));
        guarded.add(new Guarded(rounded, List.of(), false));
      }
    }
    return guarded;
  }

  private boolean isSmall(long installations) {
    return installations > 0 && installations < rounder.minGroup();
  }

  /**
   * Returns whether the nodes left by subtracting two charts' bars belong to too few installations
   * to publish. {@code rest.installations} is a lower bound, so the database is queried only if
   * that is small.
   */
  private boolean isSmall(Rest rest) throws SQLException {
    var minGroup = rounder.minGroup();
    return rest.nodes < minGroup
        || (rest.installations < minGroup && overlaps.where(rest.condition).isSmall(minGroup));
  }

  /**
   * Counts the installations in each of a chart's groups. A cluster whose nodes differ is in
   * several groups, so their sum less the total counts such clusters. If that would reveal a few,
   * each is divided equally among its groups instead.
   */
  private Guarded withInstallations(int at, Division division) {
    var total = overlaps.installations();
    var numbered =
        division.groups().stream()
            .map(Division.Group::value)
            .filter(division.nodes().labels()::contains)
            .toList();
    var counts =
        IntStream.range(0, numbered.size())
            .mapToLong(group -> overlaps.installations(at, group))
            .toArray();
    var isDivided = false;
    if (isSmall(LongStream.of(counts).sum() - total) && counts.length > 1) {
      var parts =
          IntStream.range(0, counts.length)
              .mapToObj(group -> Math.round(1000 * overlaps.divided(at, group)));
      counts = Partition.apportion(parts.toList(), total);
      isDivided = overlaps.isMixed(at);
    }
    var minGroup = rounder.minGroup();
    var shares = new ArrayList<@Nullable Proportion>();
    var isApproximate = isDivided;
    var areAll = LongStream.of(counts).sum() == total && division.nodes().blurred().isEmpty();
    var tenths = Partition.apportion(LongStream.of(counts).boxed().toList(), areAll ? 1000 : 0);
    for (var group : division.groups()) {
      var place = numbered.indexOf(group.value());
      var count = place < 0 ? 0 : counts[place];
      var isNearlyAll = isSmall(total - count);
      var isBlurred = division.nodes().blurred().filter(group.value()::equals).isPresent();
      var blur = isBlurred || isNearlyAll ? minGroup / 2 : 0;
      var shown = Math.max(minGroup, (isNearlyAll ? total : count) - blur);
      var most = Math.min(total, shown + blur + (isDivided ? minGroup / 2 : 0));
      var least = Math.max(minGroup, shown - blur);
      var percent =
          areAll && !isNearlyAll
              ? Figure.ofTenths(tenths[place])
              : new Figure(shown).percentOf(new Figure(total));
      shares.add(
          count <= 0
              ? null
              : rounder.bar(new Rounded(shown, least, most), Rounded.exact(total), percent));
      isApproximate |= isNearlyAll && !isBlurred;
    }
    var nodes = minGroup > 1 ? division.nodes().withoutCounts() : division.nodes();
    return new Guarded(division.with(division.groups(), nodes), shares, isApproximate);
  }

  private List<Rest> rests(int first, int second) {
    var rests = new ArrayList<Rest>();
    for (var a = 0; rounder.minGroup() > 1 && a < divisions.get(first).groups().size(); a++) {
      for (var b = 0; b < divisions.get(second).groups().size(); b++) {
        var rest = rest(first, a, second, b);
        if (rest != null && rest.nodes > 0) {
          rests.add(rest);
        }
      }
    }
    return rests;
  }

  /**
   * Returns the nodes that a reader could count from bar {@code a} of chart {@code first} and bar
   * {@code b} of chart {@code second}: the difference if one contains the other, or the nodes
   * outside both if they are disjoint. Returns null if they overlap partly, or if either has no SQL
   * condition.
   */
  private @Nullable Rest rest(int first, int a, int second, int b) {
    var inA = divisions.get(first).groups().get(a).condition();
    var inB = divisions.get(second).groups().get(b).condition();
    if (inA.isEmpty() || inB.isEmpty()) {
      return null;
    }
    var both = overlaps.both(first, a, second, b);
    var onlyA = overlaps.nodes(first, a) - both;
    var onlyB = overlaps.nodes(second, b) - both;
    var ofA = overlaps.installations(first, a);
    var ofB = overlaps.installations(second, b);
    var without = "(%s) AND (%s) IS NOT TRUE";
    if (onlyA == 0 || onlyB == 0) {
      return onlyA == 0
          ? new Rest(onlyB, ofB - ofA, without.formatted(inB, inA))
          : new Rest(onlyA, ofA - ofB, without.formatted(inA, inB));
    }
    return both > 0
        ? null
        : new Rest(
            overlaps.nodes() - onlyA - onlyB,
            overlaps.installations() - ofA - ofB,
            "((%s) OR (%s)) IS NOT TRUE".formatted(inA, inB));
  }
}
