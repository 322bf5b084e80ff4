package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.folder.DataFolder;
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
 * A position in a Kafka topic: the offset of the next message to read in each partition.
 *
 * <p>A day's DuckDB file stores its position in the same transaction as its messages. When it is
 * converted to Parquet, the position moves to {@code topic-position.txt}. So a backup has offsets
 * that fit its messages, and a lost day is read again.
 *
 * @param next the offsets, by the name from {@link #partition}
 */
public record TopicPosition(Map<String, Long> next) {

  public static final TopicPosition NONE = new TopicPosition(Map.of());

  static final String TABLE =
      "CREATE TABLE IF NOT EXISTS topic_position (partition VARCHAR NOT NULL, next BIGINT NOT NULL)";

  private static final String HEADER =
      "# Format 1. How far the packed days reach: TOPIC-ID/PARTITION=NEXT-OFFSET";
  private static final Pattern ENTRY = Pattern.compile("([^\\s=]+)=(\\d{1,18})");

  /**
   * Returns a partition's name. The topic's id in it distinguishes a recreated topic from an
   * earlier one of the same name.
   */
  public static String partition(String topicId, int number) {
    return topicId + "/" + number;
  }

  /** Returns whether this position has offsets, but none for the given topic. */
  public boolean isOnlyOfOtherTopicsThan(String topicId) {
    return !next.isEmpty()
        && next.keySet().stream().noneMatch(name -> name.startsWith(topicId + "/"));
  }

  /**
   * Returns whether {@code offset} lies before this position in the partition, so that its message
   * has been read.
   */
  public boolean isPast(String partition, long offset) {
    return offset < next.getOrDefault(partition, 0L);
  }

  /** Returns a position with the higher of the two offsets for each partition. */
  public TopicPosition with(TopicPosition other) {
    var all = new TreeMap<>(next);
    other.next().forEach((partition, offset) -> all.merge(partition, offset, Math::max));
    return new TopicPosition(all);
  }

  /**
   * Returns this position with each offset capped at the offset in {@code limit}. Partitions that
   * {@code limit} lacks are unchanged.
   */
  public TopicPosition atMost(TopicPosition limit) {
    var lowered = new TreeMap<>(next);
    lowered.replaceAll(
        (partition, offset) -> Math.min(offset, limit.next.getOrDefault(partition, offset)));
    return new TopicPosition(lowered);
  }

  /**
   * Returns whether any offset is higher than the offset in {@code limit} for the same partition.
   */
  public boolean exceeds(TopicPosition limit) {
    return !atMost(limit).equals(this);
  }

  public List<String> entries() {
    return next.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  /**
   * Parses the {@code PARTITION=OFFSET} strings that {@link #entries} returns.
   *
   * @param file the file that they came from, for the error message
   */
  public static TopicPosition of(List<String> entries, Path file) throws IOException {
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

  /** Reads the Kafka offsets up to which messages have been converted to Parquet files. */
  public static TopicPosition ofPackedDays(DataFolder data) throws IOException {
    return of(DataFolder.lines(data.topicPosition()), data.topicPosition());
  }

  /**
   * Raises the offsets in {@code topic-position.txt} to at least this position's, so that they do
   * not depend on a day's DuckDB file.
   */
  public void mergeIntoPackedDays(DataFolder data) throws IOException {
    updatePackedDays(data, before -> before.with(this));
  }

  /** Lowers the offsets in {@code topic-position.txt} to at most this position's. */
  public void limitPackedDays(DataFolder data) throws IOException {
    updatePackedDays(data, before -> before.atMost(this));
  }

  private static void updatePackedDays(DataFolder data, UnaryOperator<TopicPosition> change)
      throws IOException {
    synchronized (TopicPosition.class) {
      var before = ofPackedDays(data);
      var after = change.apply(before);
      if (!after.equals(before)) {
        data.replace(
            data.topicPosition(),
            Stream.concat(Stream.of(HEADER), after.entries().stream()).toList());
      }
    }
  }

  /**
   * Reads the Kafka offsets stored in a day's DuckDB file, or returns {@link #NONE} if the day was
   * not filled from Kafka.
   */
  public static TopicPosition of(Connection day) throws SQLException {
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
