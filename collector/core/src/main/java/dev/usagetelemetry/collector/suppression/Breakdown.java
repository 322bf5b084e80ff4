package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNullElse;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The numbers that a chart may show of nodes by one property, as {@link Grouping} decides them. */
public final class Breakdown {

  private final Rounder rounder;
  private final Grouping groups;
  private final Map<String, Rounded> shown;
  private final @Nullable String blurred;
  private final long total;

  Breakdown(
      Rounder rounder,
      Grouping groups,
      Map<String, Rounded> shown,
      @Nullable String blurred,
      long total) {
    this.rounder = rounder;
    this.groups = groups;
    this.shown = shown;
    this.blurred = blurred;
    this.total = total;
  }

  /** Returns the groups that have a number, the largest first and "other" last. */
  public List<String> labels() {
    return List.copyOf(shown.keySet());
  }

  /** Returns the group whose number is blurred to hide "other", which then has no number. */
  public Optional<String> blurred() {
    return Optional.ofNullable(blurred);
  }

  /** Returns whether all numbers are exact. */
  public boolean isExact() {
    return blurred == null && shown.values().stream().allMatch(Rounded::isExact);
  }

  /** Returns the nodes of a group, or null if the group has no number. */
  public @Nullable Figure count(String label) {
    var count = shown.get(label);
    return count == null ? null : new Figure(count.shown());
  }

  /** Returns the share of a group, which is "fewer than" the threshold if it has no number. */
  public Proportion share(String label) {
    var count = shown.get(label);
    var all = Rounded.exact(total);
    if (count == null) {
      return rounder.hidden(all);
    }
    // Rounded numbers miss their total, but their percentages should still add up.
    var sum = shown.values().stream().mapToLong(Rounded::shown).sum();
    var whole = blurred == null && !groups.large.isEmpty() ? sum : total;
    return rounder.proportion(count, all, new Figure(count.shown()).percentOf(new Figure(whole)));
  }

  /** Returns all nodes, with those of a hidden group. */
  public Figure total() {
    return new Figure(total);
  }

  /** Applies the rule to other nodes of the same kind, and blurs the same group if it can. */
  public Breakdown next(Map<String, Headcount> nodes) {
    return Grouping.of(rounder.minGroup(), Integer.MAX_VALUE, nodes).breakdown(rounder, blurred);
  }

  /** Returns the same groups, with each number rounded to a multiple of {@code step}. */
  Breakdown roundedTo(long step) {
    var rounded = new LinkedHashMap<>(shown);
    rounded.replaceAll((label, count) -> count.toMultipleOf(step, rounder.minGroup()));
    return new Breakdown(rounder, groups, rounded, blurred, total);
  }

  /** Returns the nodes in and outside each group that has a number, for a {@link Trend}. */
  public Map<String, Trend.Day> points() {
    var members = new HashMap<>(Map.of(Grouping.OTHER, groups.other));
    groups.large.forEach(cell -> members.put(cell.label(), cell.members()));
    var points = new HashMap<String, Trend.Day>();
    shown.forEach(
        (label, count) -> {
          var others = new HashMap<>(members);
          var own = requireNonNullElse(others.remove(label), Headcount.NONE);
          // Rounding hides a few nodes, but not the many nodes of a few installations.
          if (shown.size() > 1 && groups.other.count() >= rounder.minGroup()) {
            own = new Headcount(count.shown(), own.installations(), own.shares());
          }
          var rest = Headcount.sum(others.values());
          points.put(
              label,
              new Trend.Day(
                  own, new Headcount(total - own.count(), rest.installations(), rest.shares())));
        });
    return points;
  }

  /**
   * Returns some of these nodes in whole percent. Whole groups count exactly, since they are shown
   * anyway, so the result agrees with the chart. What is left is rounded.
   *
   * @param with the nodes, by their labels before small groups were merged
   * @param without all others
   * @return null if they are too few, or if the percentage would be a range
   */
  public @Nullable Figure percent(Map<String, Headcount> with, Map<String, Headcount> without) {
    var whole = 0L;
    var some = Headcount.NONE;
    var others = Headcount.NONE;
    for (var label : shown.keySet()) {
      var inside = in(label, with);
      var outside = in(label, without);
      if (outside.count() == 0) {
        whole += inside.count();
      } else if (inside.count() > 0) {
        some = some.plus(inside);
        others = others.plus(outside);
      }
    }
    if (shown.isEmpty() || (whole == 0 && some.isSmall(rounder.minGroup()))) {
      return null;
    }
    var part = rounder.part(some, others, Rounded.exact(some.count() + others.count()));
    var share = rounder.proportion(part.plus(whole), Rounded.exact(total)).inWholePercent();
    return share.percentAtMost() == null ? share.percent() : null;
  }

  /** Adds up the nodes behind a number. A hidden group is behind the blurred number. */
  private Headcount in(String label, Map<String, Headcount> nodes) {
    var rest = blurred().orElse(Grouping.OTHER);
    return Headcount.sum(
        nodes.entrySet().stream()
            .filter(each -> label.equals(shown.containsKey(each.getKey()) ? each.getKey() : rest))
            .map(Map.Entry::getValue)
            .toList());
  }
}
