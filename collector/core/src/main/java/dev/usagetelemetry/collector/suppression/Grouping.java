package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
   * Groups of at least {@code least} nodes, the largest first, "other" last; empty if all nodes
   * together are too few.
   */
  public static List<Cell> of(int least, List<Cell> cells) {
    return of(least, Integer.MAX_VALUE, cells);
  }

  /** The same, with at most {@code most} groups and "other". */
  public static List<Cell> of(int least, int most, List<Cell> cells) {
    var told = new ArrayList<>(cells.stream().filter(cell -> cell.nodes() > 0).toList());
    told.sort(LARGEST_FIRST);
    var other = 0L;
    for (var cell : List.copyOf(told)) {
      if (cell.label().equals(OTHER)) {
        other += cell.nodes();
        told.remove(cell);
      }
    }
    while (!told.isEmpty()
        && (told.size() > most
            || told.get(told.size() - 1).nodes() < least
            || (other > 0 && other < least))) {
      other += told.remove(told.size() - 1).nodes();
    }
    if (other >= Math.max(least, 1)) {
      told.add(new Cell(OTHER, other));
    }
    return List.copyOf(told);
  }

  /**
   * The same numbers without the small ones, and without more of them until those that are missing
   * are large enough together: a reader may know the sum.
   */
  public static List<@Nullable Long> withoutSmall(int least, List<Long> numbers) {
    var hidden = numbers.stream().filter(number -> number < least).mapToLong(Long::longValue).sum();
    var from = (long) least;
    for (var number : numbers.stream().sorted().toList()) {
      if (number >= least && hidden > 0 && hidden < least) {
        hidden += number;
        from = number + 1;
      }
    }
    var told = new ArrayList<@Nullable Long>();
    for (var number : numbers) {
      told.add(number < from ? null : number);
    }
    return told;
  }
}
