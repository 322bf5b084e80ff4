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
   * Groups of at least {@code minGroup} nodes, the largest first, "other" last; empty if all nodes
   * together are too few.
   */
  static List<Cell> of(int minGroup, List<Cell> cells) {
    return of(minGroup, Integer.MAX_VALUE, cells);
  }

  /** The same, with at most {@code maxGroups} groups and "other". */
  static List<Cell> of(int minGroup, int maxGroups, List<Cell> cells) {
    var shown = new ArrayList<>(cells.stream().filter(cell -> cell.nodes() > 0).toList());
    shown.sort(LARGEST_FIRST);
    var other = 0L;
    for (var cell : List.copyOf(shown)) {
      if (cell.label().equals(OTHER)) {
        other += cell.nodes();
        shown.remove(cell);
      }
    }
    while (!shown.isEmpty()
        && (shown.size() > maxGroups
            || shown.get(shown.size() - 1).nodes() < minGroup
            || (other > 0 && other < minGroup))) {
      other += shown.remove(shown.size() - 1).nodes();
    }
    if (other >= Math.max(minGroup, 1)) {
      shown.add(new Cell(OTHER, other));
    }
    return List.copyOf(shown);
  }
}
