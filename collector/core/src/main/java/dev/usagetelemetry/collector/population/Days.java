package dev.usagetelemetry.collector.population;

import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** The stored messages of a product, by the day on which they arrived. */
public interface Days {

  /** The days whose messages are stored, but cannot be read. */
  default List<LocalDate> gaps() {
    return List.of();
  }

  /** A row that depends on the messages of one day. */
  interface Daily {
    LocalDate day();
  }

  /** Computes rows from the messages of some days. */
  interface Reader<T> {
    List<T> read(DaySpan span) throws SQLException;
  }

  /** The messages themselves. The cost grows with the span, so it should be a recent one. */
  Relation during(DaySpan span) throws SQLException;

  /**
   * The rows that a reader computes. They may be cached for as long as these days stay unchanged.
   *
   * @param query a text that changes whenever the reader may give other rows for the same days
   */
  default <T> List<T> summary(Class<T> type, DaySpan span, String query, Reader<T> reader)
      throws SQLException {
    return reader.read(span);
  }

  /** Like {@link #summary}, for rows that may be cached for each day by itself. */
  default <T extends Daily> List<T> daily(
      Class<T> type, DaySpan span, String query, Reader<T> reader) throws SQLException {
    return reader.read(span);
  }
}
