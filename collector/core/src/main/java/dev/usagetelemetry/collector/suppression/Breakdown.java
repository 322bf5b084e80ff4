package dev.usagetelemetry.collector.suppression;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Nodes by one property, such as their version. Small groups are merged into {@link
 * Grouping#OTHER}, so the groups add up to the total, and there is nothing to subtract.
 */
public final class Breakdown {

  private final int minGroup;
  private final List<Cell> cells;

  private Breakdown(int minGroup, List<Cell> cells) {
    this.minGroup = minGroup;
    this.cells = cells;
  }

  static Breakdown of(int minGroup, Map<String, Long> nodes) {
    var cells = nodes.entrySet().stream().map(each -> new Cell(each.getKey(), each.getValue()));
    return new Breakdown(minGroup, Grouping.of(minGroup, cells.toList()));
  }

  /**
   * Some of the same nodes, with the groups in the same order.
   *
   * @param nodes by the labels of this breakdown
   */
  public Breakdown subset(Map<String, Long> nodes) {
    var order = labels();
    Comparator<Cell> asBefore =
        Comparator.comparing((Cell cell) -> cell.label().equals(Grouping.OTHER))
            .thenComparing(cell -> order.indexOf(cell.label()));
    return new Breakdown(minGroup, of(minGroup, nodes).cells.stream().sorted(asBefore).toList());
  }

  /** The groups that are shown, the largest first, "other" last; none if all nodes are too few. */
  public List<String> labels() {
    return cells.stream().map(Cell::label).toList();
  }

  /** The nodes of a group; null if it is not shown. */
  public @Nullable Figure count(String label) {
    return cells.stream()
        .filter(cell -> cell.label().equals(label))
        .findFirst()
        .map(cell -> new Figure(cell.nodes()))
        .orElse(null);
  }

  /** The same in percent of the total. */
  public @Nullable Figure percent(String label) {
    var count = count(label);
    return count == null ? null : count.percentOf(total());
  }

  /** The nodes of all groups that are shown. */
  public Figure total() {
    return new Figure(cells.stream().mapToLong(Cell::nodes).sum());
  }

  /**
   * Some of these nodes, in whole percent. Whole groups count exactly, since they are shown anyway,
   * so the result agrees with the chart. What is left is rounded.
   *
   * @param nodes by their labels before small groups were merged
   * @return null if all nodes are too few
   */
  public @Nullable Proportion share(Map<String, Long> nodes) {
    if (cells.isEmpty()) {
      return null;
    }
    var labels = labels();
    var byGroup = new HashMap<String, Long>();
    nodes.forEach(
        (label, count) ->
            byGroup.merge(labels.contains(label) ? label : Grouping.OTHER, count, Long::sum));
    var whole = 0L;
    var rest = 0L;
    var others = 0L;
    for (var cell : cells) {
      long some = byGroup.getOrDefault(cell.label(), 0L);
      if (some == cell.nodes()) {
        whole += some;
      } else if (some > 0) {
        rest += some;
        others += cell.nodes();
      }
    }
    var rounder = new Rounder(minGroup);
    if (rounder.isSmall(whole + rest)) {
      return rounder.hidden();
    }
    var count = new Figure(whole + rounder.part(rest, others));
    return new Proportion(count, count.wholePercentOf(total()), null);
  }

  /**
   * A group as a multiple of the smallest one, so that one day cannot be subtracted from the next.
   */
  public @Nullable Figure rounded(String label) {
    var count = count(label);
    return count == null
        ? null
        : new Figure(new Rounder(minGroup).nearestMultiple(count.number().longValue()));
  }
}
