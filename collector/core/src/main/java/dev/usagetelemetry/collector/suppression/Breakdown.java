package dev.usagetelemetry.collector.suppression;

import java.util.Comparator;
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
}
