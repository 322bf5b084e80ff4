package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.store.Relation;
import java.time.LocalDate;

/**
 * Some or all of the nodes that reported on one day.
 *
 * @param messages one for each node
 */
public record NodesOfDay(LocalDate day, Relation messages) {

  /** Those that meet an SQL condition. */
  public NodesOfDay where(String condition) {
    return new NodesOfDay(day, messages.where(condition));
  }
}
