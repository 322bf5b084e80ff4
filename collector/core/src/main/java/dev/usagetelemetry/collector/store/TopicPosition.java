package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;

/**
 * How far a folder has read: for each partition, the offset of the next message. An open day has it
 * in the transaction of its messages, and packing moves it to a file of the folder. So a copy of
 * the folder has the place that fits its messages, and a day that is lost is read again.
 *
 * @param next by {@link #partition}
 */
public record TopicPosition(Map<String, Long> next) {

  public static final TopicPosition NONE = new TopicPosition(Map.of());

  static final String TABLE =
      "CREATE TABLE IF NOT EXISTS topic_position (partition VARCHAR NOT NULL, next BIGINT NOT NULL)";

  private static final String HEAD =
      "# Format 1. How far the packed days reach: TOPIC-ID/PARTITION=NEXT-OFFSET";
  private static final Pattern ENTRY = Pattern.compile("([^\\s=]+)=(\\d{1,18})");

  /** Names a partition. The id tells a topic from an earlier one of the same name. */
  public static String partition(String topicId, int number) {
    return topicId + "/" + number;
  }

  /** Whether something was read, but nothing of this topic. */
  public boolean isOnlyOfOtherTopicsThan(String topicId) {
    return !next.isEmpty()
        && next.keySet().stream().noneMatch(name -> name.startsWith(topicId + "/"));
  }

  /** Whether a message has been read. */
  boolean isPast(String partition, long offset) {
    return offset < next.getOrDefault(partition, 0L);
  }

  /** The later of two offsets, for each partition. */
  TopicPosition with(TopicPosition other) {
    var all = new TreeMap<>(next);
    other.next().forEach((partition, offset) -> all.merge(partition, offset, Math::max));
    return new TopicPosition(all);
  }

  /** Lowers each offset that is past the limit's. Partitions that the limit lacks stay. */
  TopicPosition atMost(TopicPosition limit) {
    var lowered = new TreeMap<>(next);
    lowered.replaceAll(
        (partition, offset) -> Math.min(offset, limit.next.getOrDefault(partition, offset)));
    return new TopicPosition(lowered);
  }

  /** Whether any offset is past the limit's offset for the same partition. */
  boolean exceeds(TopicPosition limit) {
    return !atMost(limit).equals(this);
  }

  List<String> entries() {
    return next.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  /**
   * Reads what {@link #entries} has written.
   *
   * @param file that has them, for the message of a failure
   */
  static TopicPosition of(List<String> entries, Path file) throws IOException {
    var next = new TreeMap<String, Long>();
    for (var entry : entries) {
      var parts = ENTRY.matcher(entry);
      if (!parts.matches()) {
        throw new IOException(file + " is damaged: restore it from a backup");
      }
      next.put(parts.group(1), Long.parseLong(parts.group(2)));
    }
    return new TopicPosition(next);
  }

  /** That of the packed days. */
  static TopicPosition ofPackedDays(DataFolder data) throws IOException {
    return of(DataFolder.lines(data.topicPosition()), data.topicPosition());
  }

  /** Merges this position into that of the packed days, so that it outlives its open day. */
  void keepIn(DataFolder data) throws IOException {
    changeOfPackedDays(data, before -> before.with(this));
  }

  /** Moves the position of the packed days back to this one, where it is further. */
  void limitPackedDays(DataFolder data) throws IOException {
    changeOfPackedDays(data, before -> before.atMost(this));
  }

  private static void changeOfPackedDays(DataFolder data, UnaryOperator<TopicPosition> change)
      throws IOException {
    synchronized (TopicPosition.class) {
      var before = ofPackedDays(data);
      var after = change.apply(before);
      if (!after.equals(before)) {
        data.replace(
            data.topicPosition(),
            Stream.concat(Stream.of(HEAD), after.entries().stream()).toList());
      }
    }
  }

  /** That of an open day; {@link #NONE} if no topic has filled the day. */
  static TopicPosition of(Connection day) throws SQLException {
    if (Rows.of(day, "FROM duckdb_tables() SELECT 1 WHERE table_name = 'topic_position'")
        .isEmpty()) {
      return NONE;
    }
    var next = new TreeMap<String, Long>();
    for (var row : Rows.of(day, "SELECT partition, max(next) FROM topic_position GROUP BY 1")) {
      next.put(String.valueOf(row.get(0)), Rows.number(row.get(1)));
    }
    return new TopicPosition(next);
  }

  void appendTo(DuckDBConnection day) throws SQLException {
    try (var appender = day.createAppender("topic_position")) {
      for (var entry : next.entrySet()) {
        appender.beginRow().append(entry.getKey()).append(entry.getValue().longValue()).endRow();
      }
      appender.flush();
    }
  }
}
