package dev.usagetelemetry.collector.store;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import org.duckdb.DuckDBConnection;

/** The messages of a day that is not packed yet: one table in the day's own DuckDB file. */
final class OpenDay implements AutoCloseable {

  /**
   * Left to choose, DuckDB tries each compression on up to 122,880 bodies at a checkpoint, and runs
   * out of memory with those of clusters.
   */
  private static final String TABLE =
      "CREATE TABLE IF NOT EXISTS messages"
          + " (product VARCHAR NOT NULL, node UUID NOT NULL,"
          + " body VARCHAR NOT NULL USING COMPRESSION zstd)";

  /** A file without it is older, and has this format. */
  private static final String FORMAT = "CREATE TABLE IF NOT EXISTS format AS SELECT 1 AS number";

  private final LocalDate day;
  private final DuckDBConnection connection;

  private OpenDay(LocalDate day, DuckDBConnection connection) {
    this.day = day;
    this.connection = connection;
  }

  static OpenDay open(DataFolder data, LocalDate day) throws SQLException {
    var connection = DayFile.open(data.openDay(day), data.scratch());
    try (var statement = connection.createStatement()) {
      statement.execute(TABLE);
      statement.execute(FORMAT);
      return new OpenDay(day, connection);
    } catch (SQLException unusable) {
      connection.close();
      throw unusable;
    }
  }

  LocalDate day() {
    return day;
  }

  /**
   * Stores all messages or none. An appender that is flushed once is one transaction. When this
   * returns, it is in the write-ahead log, and the log is on disk.
   */
  void append(List<StoredMessage> messages) throws SQLException {
    try (var appender = connection.createAppender("messages")) {
      for (var message : messages) {
        appender.beginRow();
        appender.append(message.product());
        appender.append(message.node());
        appender.append(message.body());
        appender.endRow();
      }
      appender.flush();
    }
  }

  /** Another connection to the same file, for reading while messages come in. */
  DuckDBConnection newConnection() throws SQLException {
    return connection.duplicate();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
