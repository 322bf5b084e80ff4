package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The publishable node counts of a chart that divides nodes by one property, such as their version.
 */
public final class Breakdown {

  private final Rounder rounder;
  private final Grouping groups;
  private final Map<String, Rounded> shown;
  private final @Nullable String blurred;

  /** The groups that have enough installations, which may include "other". */
  private final List<Cell> cells;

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
    var all =
        Stream.concat(groups.large.stream(), Stream.of(new Cell(Grouping.OTHER, groups.other)));
    this.cells = all.filter(cell -> cell.members().isEnough(rounder.minGroup())).toList();
    this.total = total;
  }

  /**
   * Returns the labels of the groups that have a published number, the largest first and "other"
   * last.
   */
  public List<String> labels() {
    return List.copyOf(shown.keySet());
  }

  /**
   * Returns the label of the large group, if any, whose count was made approximate so that the
   * hidden group "other" cannot be computed from the total. In a chart over time, that group may
   * have no number.
   */
  public Optional<String> blurred() {
    return Optional.ofNullable(blurred);
  }

  /**
   * Counts the installations of a hidden group "other" again, and shows it if they are enough. Its
   * first count adds up small groups, and so is too low if clusters have nodes in several groups.
   *
   * @param conditions gives the SQL condition that the nodes of a named group meet
   */
  public Breakdown recounted(Relation nodes, UnaryOperator<String> conditions) throws SQLException {
    if (blurred == null || groups.other.count() < rounder.minGroup()) {
      return this;
    }
    var isOther =
        groups.large.stream()
            .map(cell -> conditions.apply(cell.label()))
            .collect(joining(") OR (", "((", ")) IS NOT TRUE"));
    return new Grouping(groups.large, Headcount.of(nodes.where(isOther)))
        .breakdown(rounder, blurred);
  }

  public boolean isExact() {
    return blurred == null && shown.values().stream().allMatch(Rounded::isExact);
  }

  /**
   * Returns the published, possibly approximate, number of nodes with this label, or null if the
   * chart shows no number for it.
   */
  public @Nullable Figure count(String label) {
    var count = shown.get(label);
    return count == null || rounder.hidesNodes() ? null : new Figure(count.shown());
  }

  /**
   * Returns a group's share of all nodes. If the group has no published number, the share says only
   * "fewer than" the minimum group size.
   */
  public Proportion share(String label) {
    var count = shown.get(label);
    if (count == null || rounder.hidesNodes()) {
      return rounder.hidden(Rounded.exact(total));
    }
    // Rounded counts may not add up to the total, so their own sum can serve as the base of the
    // percentages.
    var sum = shown.values().stream().mapToLong(Rounded::shown).sum();
    var whole = blurred == null && !groups.large.isEmpty() ? sum : total;
    var percent = new Figure(count.shown()).percentOf(new Figure(whole));
    return rounder.bar(count, new Rounded(whole, total, total), percent);
  }

  /**
   * Returns the publishable groups for another day's {@code nodes}. If a count must be approximate
   * to hide a small group, it prefers the group that is approximate in this breakdown.
   */
  public Breakdown next(Map<String, Headcount> nodes) {
    return Grouping.of(rounder.minGroup(), Integer.MAX_VALUE, nodes).breakdown(rounder, blurred);
  }

  /** Returns a copy that names the groups, but has no numbers. */
  Breakdown withoutCounts() {
    return new Breakdown(
        new Rounder(rounder.minGroup(), true, rounder.hasUnlinkedNodes()),
        groups,
        shown,
        blurred,
        total);
  }

  /**
   * Returns a copy with counts rounded by {@code step}, in which the first group takes the
   * remainder. It rounds running sums, because a reader could narrow down separately rounded counts
   * with their known total.
   */
  Breakdown roundedTo(long step) {
    var rounded = new LinkedHashMap<>(shown);
    var labels = labels();
    var sum = 0L;
    var before = Rounded.exact(0);
    for (var at = labels.size() - 1; at >= 0; at--) {
      var count = requireNonNull(shown.get(labels.get(at)));
      sum += count.shown();
      var after = at == 0 ? Rounded.exact(sum) : Rounded.toMultipleOf(sum, step);
      rounded.put(labels.get(at), count.shownAs(after.minus(before), rounder.minGroup()));
      before = after;
    }
    return new Breakdown(rounder, groups, rounded, blurred, total);
  }

  /**
   * Returns this day's input for a line chart: for each large group, the nodes inside and outside
   * that group.
   */
  Map<String, Trend.Day> points() {
    var minGroup = rounder.minGroup();
    var points = new HashMap<String, Trend.Day>();
    for (var cell : cells) {
      var own = cell.members();
      var others = groups.large.stream().filter(each -> !each.equals(cell)).map(Cell::members);
      var unnamed = cell.label().equals(Grouping.OTHER) ? Headcount.NONE : groups.other;
      var rest = others.reduce(unnamed, Headcount::plus);
      // If there is only one line, Trend itself hides the rest.
      if (!cell.label().equals(blurred) || cells.size() == 1 || unnamed.count() < minGroup) {
        points.put(cell.label(), new Trend.Day(own, rest, 0));
      } else if (shown.containsKey(cell.label())) {
        // Rounding cannot hide this many nodes. So the line starts from the sum of both groups,
        // less the middle between the two multiples of minGroup around the hidden group.
        var moved = unnamed.count() % minGroup - minGroup / 2;
        points.put(cell.label(), new Trend.Day(own.plus(moved), rest.plus(-moved), minGroup / 2));
      } else {
        points.put(cell.label(), new Trend.Day(own, rest, Integer.MAX_VALUE));
      }
    }
    return points;
  }
}
