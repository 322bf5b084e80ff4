package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** The messages of a product, by the day on which they arrived. */
public interface Days {

  /** A row that depends on the messages of one day alone. */
  interface Daily {
    LocalDate day();
  }

  /** The messages themselves. The cost grows with the span, so it should be a recent one. */
  Relation during(DaySpan span) throws SQLException;

  /**
   * The result of a query that reads nothing but the table {@code messages}. It may be kept for as
   * long as these days stay the same.
   */
  default <T> List<T> summary(Class<T> type, DaySpan span, String sql) throws SQLException {
    var messages = during(span);
    return Records.of(
        type, messages.derive("WITH messages AS (FROM %s) FROM (%s)".formatted(messages, sql)));
  }

  /** The same for a query that groups by day, whose rows may be kept for each day by itself. */
  default <T extends Daily> List<T> daily(Class<T> type, DaySpan span, String sql)
      throws SQLException {
    return summary(type, span, sql);
  }
}
