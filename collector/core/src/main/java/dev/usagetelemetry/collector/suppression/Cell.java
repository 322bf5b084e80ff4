package dev.usagetelemetry.collector.suppression;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the groups that the nodes of a day fall into.
 *
 * @param label what they have in common
 */
public record Cell(String label, long nodes) {

  /** The nodes of the group with this label; null if it is not shown. */
  public static @Nullable Long shown(List<Cell> cells, String label) {
    for (var cell : cells) {
      if (cell.label().equals(label)) {
        return cell.nodes();
      }
    }
    return null;
  }
}
