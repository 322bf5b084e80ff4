package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two charts from revealing a small group when they are read together. A reader can subtract
 * one chart's bar from another's bar that contains it, such as controllers from all brokers, or two
 * disjoint bars from all nodes. If that would leave only a few installations, the later chart is
 * rounded, or left out if they have too many nodes for rounding to hide.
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
   * @param installations for each group, the number of installations with a node in it, or null if
   *     that is hidden. The list is empty if the chart is published without such numbers
   */
  public record Guarded(Division division, List<@Nullable Figure> installations) {}

  private final List<Division> divisions;
  private final Overlaps overlaps;
  private final Rounder rounder;

  private SubtractionGuard(Relation nodes, List<Division> originals, Threshold threshold)
      throws SQLException {
    this.divisions = originals.stream().map(Division::withRestMerged).toList();
    this.overlaps = Overlaps.of(nodes, divisions);
    this.rounder = new Rounder(threshold.minGroup());
  }

  /**
   * Returns the charts that may be published together. If two charts would reveal a small group by
   * subtraction, the later one in the list is rounded or left out.
   */
  public static List<Guarded> of(Relation nodes, List<Division> divisions, Threshold threshold)
      throws SQLException {
    return new SubtractionGuard(nodes, divisions, threshold).guard(divisions);
  }

  private List<Guarded> guard(List<Division> originals) throws SQLException {
    var minGroup = rounder.minGroup();
    var all = new Headcount(overlaps.nodes(), (double) overlaps.installations(), 0);
    var guarded = new ArrayList<Guarded>();
    // Maps the index of each published chart to the multiple to which its counts are rounded, or to
    // 1 if they are left as they are.
    var steps = new TreeMap<Integer, Long>();
    var withInstallations = new BitSet();
    for (var second = 0; second < divisions.size(); second++) {
      var step = 1L;
      var hasInstallations = divisions.get(second).hasEachNodeOnce();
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
      if (step == 1) {
        steps.put(second, step);
        withInstallations.set(second, hasInstallations);
        guarded.add(
            new Guarded(division, hasInstallations ? installations(second, division) : List.of()));
      } else if (step == minGroup || step < all.count()) {
        steps.put(second, step);
        guarded.add(
            new Guarded(
                new Division(
                    division.id(),
                    division.title(),
                    division.about(),
                    division.groups(),
                    division.nodes().roundedTo(step)),
                List.of()));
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
   * Returns the number of installations in each of a chart's groups, or null for a group without a
   * published count. The numbers are adjusted where comparing them with the total would reveal a
   * few installations, such as clusters that have nodes in several groups.
   */
  private List<@Nullable Figure> installations(int at, Division division) {
    var total = overlaps.installations();
    var counts = new HashMap<String, Long>();
    var numbered =
        division.groups().stream()
            .map(Division.Group::value)
            .filter(division.nodes().labels()::contains)
            .toList();
    numbered.forEach(
        value -> counts.put(value, overlaps.installations(at, numbered.indexOf(value))));
    var excess = counts.values().stream().mapToLong(Long::longValue).sum() - total;
    if (isSmall(excess) && numbered.size() > 1) {
      var largest =
          numbered.stream()
              .sorted(Comparator.comparing(counts::get, Comparator.reverseOrder()))
              .toList();
      counts.merge(largest.get(0), -(excess + 1) / 2, Long::sum);
      counts.merge(largest.get(1), -excess / 2, Long::sum);
    }
    var figures = new ArrayList<@Nullable Figure>();
    for (var group : division.groups()) {
      long count = counts.getOrDefault(group.value(), 0L);
      var isBlurred = division.nodes().blurred().filter(group.value()::equals).isPresent();
      var shown =
          (isSmall(total - count) ? total : count)
              - (isBlurred || isSmall(total - count) ? rounder.minGroup() / 2 : 0);
      figures.add(count <= 0 ? null : new Figure(Math.max(rounder.minGroup(), shown)));
    }
    return figures;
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
