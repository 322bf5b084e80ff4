package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Hides the small groups of a chart, and never a large group (contributing/decisions/0029).
 *
 * <p>Small groups are merged into "other". If "other" is still too small, it gets no number. A
 * reader could then subtract the large groups from the total, so one large group is blurred: its
 * number is computed from its sum with "other", and is the same however that sum is divided.
 */
public final class Grouping {

  /** The label of the group that small groups are merged into. */
  public static final String OTHER = "other";

  private static final Comparator<Cell> LARGEST_FIRST =
      Comparator.comparingLong(Cell::nodes).reversed().thenComparing(Cell::label);

  /** The groups that are large enough to be named, the largest first. */
  final List<Cell> large;

  /** The nodes of all groups that are merged into "other". */
  final Headcount other;

  private Grouping(List<Cell> large, Headcount other) {
    this.large = large;
    this.other = other;
  }

  /**
   * Names the largest groups that have enough installations, at most {@code maxGroups}, and merges
   * all other groups.
   */
  static Grouping of(int minGroup, int maxGroups, Map<String, Headcount> nodes) {
    var large = new ArrayList<Cell>();
    var other = Headcount.NONE;
    var cells = nodes.entrySet().stream().map(each -> new Cell(each.getKey(), each.getValue()));
    for (var cell : cells.sorted(LARGEST_FIRST).toList()) {
      if (cell.members().isEnough(minGroup)
          && !cell.label().equals(OTHER)
          && large.size() < maxGroups) {
        large.add(cell);
      } else {
        other = other.plus(cell.members());
      }
    }
    return new Grouping(large, other);
  }

  /**
   * Merges each day's small groups into "other". If "other" is too small to show on some day, the
   * count of a small named group is made approximate on every day that shows no "other". Otherwise
   * a step in the line would reveal on which day the few installations were there.
   */
  static <K> Map<K, Breakdown> ofDays(Rounder rounder, Map<K, Map<String, Headcount>> days) {
    var groupings = new LinkedHashMap<K, Grouping>();
    days.forEach(
        (day, nodes) -> groupings.put(day, of(rounder.minGroup(), Integer.MAX_VALUE, nodes)));
    var mostHidden =
        groupings.values().stream().mapToLong(day -> day.hidden(rounder)).max().orElse(0);
    var breakdowns = new LinkedHashMap<K, Breakdown>();
    String blurred = null;
    for (var day : groupings.entrySet()) {
      var breakdown = day.getValue().breakdown(rounder, mostHidden, blurred);
      blurred = breakdown.blurred().orElse(blurred);
      breakdowns.put(day.getKey(), breakdown);
    }
    return breakdowns;
  }

  /**
   * Hides the small groups of a chart that shows a single day.
   *
   * @param blurredBefore the group whose number was approximate on the day before, which is
   *     preferred for that again
   */
  Breakdown breakdown(Rounder rounder, @Nullable String blurredBefore) {
    return breakdown(rounder, hidden(rounder), blurredBefore);
  }

  private long hidden(Rounder rounder) {
    return !large.isEmpty() && other.isSmall(rounder.minGroup()) ? other.count() : 0;
  }

  private Breakdown breakdown(Rounder rounder, long mostHidden, @Nullable String blurredBefore) {
    var shown = new LinkedHashMap<String, Rounded>();
    large.forEach(cell -> shown.put(cell.label(), Rounded.exact(cell.nodes())));
    Cell blurred = null;
    if (other.isEnough(rounder.minGroup())) {
      shown.put(OTHER, Rounded.exact(other.count()));
    } else if (mostHidden > 0 && !large.isEmpty()) {
      // The smallest named group gets an approximate number, unless the previous day's choice is
      // about as small. If two groups took turns, each change would reveal the size of the hidden
      // group.
      var smallest = large.get(large.size() - 1);
      blurred =
          large.stream()
              .filter(cell -> cell.label().equals(blurredBefore))
              .filter(cell -> cell.nodes() - smallest.nodes() <= rounder.step(cell.members()))
              .findAny()
              .orElse(smallest);
      shown.put(blurred.label(), rounder.blur(blurred.members(), other, mostHidden));
    }
    var total = shown.isEmpty() ? 0 : other.count() + large.stream().mapToLong(Cell::nodes).sum();
    return new Breakdown(rounder, this, shown, blurred == null ? null : blurred.label(), total);
  }
}
