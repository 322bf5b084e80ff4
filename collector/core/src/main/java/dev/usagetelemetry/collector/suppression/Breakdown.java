package dev.usagetelemetry.collector.suppression;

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

  static Breakdown of(int minGroup, Map<String, Headcount> nodes) {
    var cells = nodes.entrySet().stream().map(each -> new Cell(each.getKey(), each.getValue()));
    return new Breakdown(minGroup, Grouping.of(minGroup, cells.toList()));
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
   * @param with the nodes, by their labels before small groups were merged
   * @param without all others
   * @return null if they are too few, or if the percentage would be a range
   */
  public @Nullable Figure percent(Map<String, Headcount> with, Map<String, Headcount> without) {
    var whole = 0L;
    var some = Headcount.NONE;
    var others = Headcount.NONE;
    for (var cell : cells) {
      var inside = in(cell, with);
      if (inside.count() == cell.nodes()) {
        whole += cell.nodes();
      } else if (inside.count() > 0) {
        some = some.plus(inside);
        others = others.plus(in(cell, without));
      }
    }
    if (cells.isEmpty() || (whole == 0 && some.isSmall(minGroup))) {
      return null;
    }
    var rounder = new Rounder(minGroup);
    var part = rounder.part(some, others, Rounded.exact(some.count() + others.count()));
    var share =
        rounder
            .proportion(part.plus(whole), Rounded.exact(total().number().longValue()))
            .inWholePercent();
    return share.percentAtMost() == null ? share.percent() : null;
  }

  private Headcount in(Cell cell, Map<String, Headcount> nodes) {
    var labels = labels();
    return Headcount.sum(
        nodes.entrySet().stream()
            .filter(
                each ->
                    cell.label()
                        .equals(labels.contains(each.getKey()) ? each.getKey() : Grouping.OTHER))
            .map(Map.Entry::getValue)
            .toList());
  }
}
