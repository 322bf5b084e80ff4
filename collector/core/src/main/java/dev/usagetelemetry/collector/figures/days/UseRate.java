package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;

/**
 * Uses a day of one node, as SQL. A count covers a day, or the first hour after a start, or both.
 * So counts cannot be added, but their rates can.
 */
public final class UseRate {

  private static final String SPAN = DuckDb.quoteIdentifier(SchemaField.COUNTED_FOR);

  private UseRate() {}

  /** NULL if the message has no count, or covers no time. */
  public static String of(String count) {
    return "(%s::DOUBLE * 86400 / nullif(%s, 0))".formatted(count, SPAN);
  }

  /** Rounded up, so that only a node without any use has 0. */
  public static String whole(String count) {
    return "(CASE WHEN %1$s >= 9e18 THEN 9e18 ELSE ceil(%1$s) END)::BIGINT".formatted(of(count));
  }
}
