package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.schema.SchemaField;

/**
 * Builds SQL for a node's uses per day. A count may cover a day, the first hour after a start, or
 * both, so counts cannot be added up, but their rates can.
 */
public final class UseRate {

  public static final String WORDS =
      "Uses a day are estimated: a count of ten minutes or more is scaled to a whole day";

  /** A count of a shorter time comes from a trial, and says nothing about the rest of the day. */
  private static final int MIN_SECONDS = 600;

  private static final String SPAN = DuckDb.quoteIdentifier(SchemaField.COUNTED_FOR);

  private UseRate() {}

  /**
   * Returns SQL that scales a count to 24 hours, but leaves the count of a short trial as it is. It
   * is NULL if the message has no count or covers no time.
   */
  public static String of(String count) {
    return "(%1$s::DOUBLE * 86400 / if(%2$s > 0 AND %2$s < %3$s, 86400, nullif(%2$s, 0)))"
        .formatted(count, SPAN, MIN_SECONDS);
  }

  /** Returns SQL for the uses per day, rounded up, so that only a node without any use gets 0. */
  public static String whole(String count) {
    return "(CASE WHEN %1$s >= 9e18 THEN 9e18 ELSE ceil(%1$s) END)::BIGINT".formatted(of(count));
  }
}
