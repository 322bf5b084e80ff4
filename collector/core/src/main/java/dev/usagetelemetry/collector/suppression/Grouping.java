package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Hides small groups, so that nobody can see them or compute them from a chart. It merges the cells
 * of a chart until each is large enough. They always add up to all nodes, so there is nothing to
 * subtract.
 */
public final class Grouping {

  /** The name of the group that small groups are merged into. */
  public static final String OTHER = "other";

  private static final Comparator<Cell> LARGEST_FIRST =
      Comparator.comparingLong(Cell::nodes).reversed().thenComparing(Cell::label);

  private Grouping() {}

  /**
   * Groups of at least {@code minGroup} installations, the largest first, "other" last; empty if
   * all nodes together are too few.
   */
  static List<Cell> of(int minGroup, List<Cell> cells) {
    return of(minGroup, Integer.MAX_VALUE, cells);
  }

  /** The same, with at most {@code maxGroups} groups and "other". */
  static List<Cell> of(int minGroup, int maxGroups, List<Cell> cells) {
    var shown = new ArrayList<Cell>();
    var other = Headcount.NONE;
    for (var cell : cells) {
      if (cell.members().isEnough(minGroup) && !cell.label().equals(OTHER)) {
        shown.add(cell);
      } else {
        other = other.plus(cell.members());
      }
    }
    shown.sort(LARGEST_FIRST);
    while (!shown.isEmpty() && (shown.size() > maxGroups || other.isSmall(minGroup))) {
      other = other.plus(shown.remove(shown.size() - 1).members());
    }
    if (other.isEnough(minGroup)) {
      shown.add(new Cell(OTHER, other));
    }
    return List.copyOf(shown);
  }
}
