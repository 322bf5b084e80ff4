package dev.usagetelemetry.collector.population;

import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** Gives access to the stored messages of a product, by the day on which they arrived. */
public interface Days {

  /** Returns the days whose messages are stored but cannot be read. */
  default List<LocalDate> gaps() {
    return List.of();
  }

  /** Returns the days whose messages the command {@code delete} has removed, or some of them. */
  default List<LocalDate> deleted() {
    return List.of();
  }

  /** A result row that depends only on the messages of one day, and can be cached for that day. */
  interface Daily {
    LocalDate day();
  }

  interface Reader<T> {
    List<T> read(DaySpan span) throws SQLException;
  }

  /**
   * Returns the messages of a span. Long spans are expensive, so callers should pass only recent
   * days.
   */
  Relation during(DaySpan span) throws SQLException;

  /**
   * Returns the rows that a reader computes. An implementation may cache the rows for as long as
   * the stored days stay unchanged.
   *
   * @param query the cache key: a text that changes whenever the reader may compute other rows
   */
  default <T> List<T> summary(Class<T> type, DaySpan span, String query, Reader<T> reader)
      throws SQLException {
    return reader.read(span);
  }

  /**
   * Returns the rows that {@code reader} computes. An implementation may cache each day's rows
   * under the key {@code query}.
   */
  default <T extends Daily> List<T> daily(
      Class<T> type, DaySpan span, String query, Reader<T> reader) throws SQLException {
    return reader.read(span);
  }
}
