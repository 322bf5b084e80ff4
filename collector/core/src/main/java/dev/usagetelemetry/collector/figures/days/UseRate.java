package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;

/**
 * Builds SQL for a node's uses per day. A count may cover a day, the first hour after a start, or
 * both, so counts cannot be added up, but their rates can.
 */
public final class UseRate {

  private static final String SPAN = DuckDb.quoteIdentifier(SchemaField.COUNTED_FOR);

  private UseRate() {}

  /**
   * Returns SQL that scales a count to 24 hours. It is NULL if the message has no count or covers
   * no time.
   */
  public static String of(String count) {
    return "(%s::DOUBLE * 86400 / nullif(%s, 0))".formatted(count, SPAN);
  }

  /** Returns SQL for the uses per day, rounded up, so that only a node without any use gets 0. */
  public static String whole(String count) {
    return "(CASE WHEN %1$s >= 9e18 THEN 9e18 ELSE ceil(%1$s) END)::BIGINT".formatted(of(count));
  }
}
