package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.schema.DeletedFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** A file without it has format 1. Format 2 may also have the table of {@link TopicPosition}. */
  private static final String FORMAT = "CREATE TABLE IF NOT EXISTS format AS SELECT 2 AS number";

  private final LocalDate day;
  private final DuckDBConnection connection;

  private final Path file;
  private final Map<String, DeletedFields> deleted;
  private final Optional<Object> identity;
  private boolean hasPositions;

  private OpenDay(
      LocalDate day, DuckDBConnection connection, Path file, Map<String, DeletedFields> deleted) {
    this.deleted = deleted;
    this.file = file;
    this.identity = identity(file);
    this.day = day;
    this.connection = connection;
  }

  /**
   * Waits while a deletion is at work. Each one makes a writer open its day anew, so it knows all
   * deleted fields.
   */
  static OpenDay open(DataFolder data, LocalDate day) throws SQLException {
    try {
      var lock = data.writingLock().share();
      try (lock) {
        return open(data, day, data.openDay(day));
      }
    } catch (IOException failure) {
      throw new SQLException(failure.getMessage(), failure);
    }
  }

  /** The same in another file. */
  static OpenDay open(DataFolder data, LocalDate day, Path file) throws SQLException, IOException {
    var deleted = DeletedFieldsFile.read(data);
    // A full disk leaves a file without a header, which is not damaged: it never had a message.
    var isNew = file.toFile().length() == 0 && DayFile.log(file).toFile().length() == 0;
    try {
      if (isNew && Files.exists(file)) {
        remove(file);
      }
      return open(day, file, deleted, DayFile.open(file, data.scratch()));
    } catch (SQLException failure) {
      if (isNew && !DayFile.isInUse(failure)) {
        remove(file);
      }
      throw failure;
    }
  }

  private static void remove(Path file) throws IOException {
    Files.deleteIfExists(DayFile.log(file));
    Files.deleteIfExists(file);
  }

  private static OpenDay open(
      LocalDate day, Path file, Map<String, DeletedFields> deleted, DuckDBConnection connection)
      throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(TABLE);
      statement.execute(FORMAT);
      return new OpenDay(day, connection, file, deleted);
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
    appendRows(messages);
    requireDurable();
  }

  /**
   * Stores messages of a topic and the place after them, both or neither. Close the day if it
   * fails.
   */
  void append(List<StoredMessage> messages, TopicPosition after) throws SQLException {
    execute("BEGIN");
    if (!hasPositions) {
      execute(TopicPosition.TABLE);
      writeFormat();
      hasPositions = true;
    }
    appendRows(messages);
    after.appendTo(connection);
    execute("COMMIT");
    requireDurable();
  }

  /** Moves the day's position in the topic back to a limit. Close the day if it fails. */
  void limitPosition(TopicPosition limit) throws SQLException {
    var position = TopicPosition.of(connection);
    if (position.exceeds(limit)) {
      execute("BEGIN");
      execute("DELETE FROM topic_position");
      position.atMost(limit).appendTo(connection);
      execute("COMMIT");
      requireDurable();
    }
  }

  /** Writes the number of the format anew, which also shows that the file can be written. */
  void writeFormat() throws SQLException {
    execute("UPDATE format SET number = 2");
  }

  private void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void appendRows(List<StoredMessage> messages) throws SQLException {
    try (var appender = connection.createAppender("messages")) {
      for (var message : messages) {
        appender.beginRow();
        appender.append(message.product());
        appender.append(message.node());
        appender.append(body(message));
        appender.endRow();
      }
      appender.flush();
    }
  }

  private void requireDurable() throws SQLException {
    if (!Files.exists(DayFile.log(file))) {
      // Either DuckDB has just emptied its log, or it writes to one that somebody has removed.
      execute("CHECKPOINT");
    }
    if (!isInPlace()) {
      throw new SQLException(file + " was removed or replaced");
    }
  }

  /** An intake that writes to Kafka does not know what was deleted here. */
  private String body(StoredMessage message) {
    var fields = deleted.get(message.product());
    if (fields == null) {
      return message.body();
    }
    var json = StoredJson.parse(message.body());
    var hadJava = Precision.hasJava(json);
    var hasChanged = fields.removeFromMessage(json);
    Precision.keep(json, hadJava);
    return hasChanged ? json.toString() : message.body();
  }

  /** Whether its file still has its name. Unix lets a process write on to a removed file. */
  boolean isInPlace() {
    return identity.isPresent() && identity.equals(identity(file));
  }

  /** Empty if there is no such file. Windows has no key, and lets nobody replace an open file. */
  private static Optional<Object> identity(Path file) {
    try {
      return Optional.of(
          requireNonNullElse(
              Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file));
    } catch (IOException gone) {
      return Optional.empty();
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
