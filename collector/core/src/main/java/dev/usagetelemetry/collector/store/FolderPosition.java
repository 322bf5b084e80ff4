package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A folder's position in its topic, as read at one moment. Each open day has a position, and so do
 * the packed days together. The highest offset counts, so a step back has to change all of them.
 */
final class FolderPosition {

  private final DataFolder data;
  private final DayWriter writer;
  private final Map<LocalDate, TopicPosition> ofOpenDays = new TreeMap<>();
  private final NavigableMap<LocalDate, SQLException> damagedDays = new TreeMap<>();
  private final TopicPosition ofPackedDays;
  private boolean hasMessages;

  /**
   * Reads the positions. A day that cannot be read has none.
   *
   * @throws SQLException if a day may be readable later
   */
  FolderPosition(DataFolder data, DayWriter writer, LocalDate today)
      throws IOException, SQLException {
    this.data = data;
    this.writer = writer;
    hasMessages = !data.packedDays().isEmpty();
    var lock = data.writingLock().share();
    try (lock) {
      // The open days come first: a day that is packed meanwhile is then in the folder's file.
      for (var day : data.openDays()) {
        readOpenDay(day, today);
      }
    }
    ofPackedDays = TopicPosition.ofPackedDays(data);
  }

  private void readOpenDay(LocalDate day, LocalDate today) throws SQLException {
    try (var connection = writer.connect(day, today)) {
      ofOpenDays.put(day, TopicPosition.of(connection));
      hasMessages |= Rows.Range.of(connection, "messages").to() > 0;
    } catch (SQLException failure) {
      if (DayFile.isInUse(failure) || Disk.explains(failure, data)) {
        throw failure;
      } else if (DayFile.isDamaged(failure)) {
        damagedDays.put(day, failure);
      }
    }
  }

  /** Empty for a folder that has messages but no position, as a store up to 1.1.0 has left it. */
  Optional<TopicPosition> get() {
    var position = highest();
    return hasMessages && position.next().isEmpty() ? Optional.empty() : Optional.of(position);
  }

  private TopicPosition highest() {
    return ofOpenDays.values().stream().reduce(ofPackedDays, TopicPosition::with);
  }

  /** Does what {@link TopicStore#rewind} says. Reading a message again is harmless. */
  Set<String> rewind(TopicOffsets topic) throws IOException, SQLException {
    var position = highest();
    var shortened = new TreeSet<String>();
    var restart = new TreeMap<String, Long>();
    var beforeDamage = beforeDamagedDays(position);
    for (var end : topic.end().next().entrySet()) {
      var partition = end.getKey();
      // A restored topic may have grown past the position again. Then only the group's offset,
      // which was restored with the topic, shows that Kafka went back.
      long offset =
          Math.min(
              beforeDamage.next().getOrDefault(partition, 0L),
              topic.group().next().getOrDefault(partition, Long.MAX_VALUE));
      if (position.isPast(partition, end.getValue())) {
        shortened.add(partition);
        offset = 0;
      }
      restart.put(partition, Math.max(offset, topic.oldest().next().getOrDefault(partition, 0L)));
    }
    DeletedMessages.limitTo(topic.end(), data);
    moveBackTo(new TopicPosition(restart));
    return shortened;
  }

  /** A position before all messages of the damaged days, whatever later days have read. */
  private TopicPosition beforeDamagedDays(TopicPosition position) throws IOException {
    if (damagedDays.isEmpty()) {
      return position;
    }
    return data.packedDays().higher(damagedDays.firstKey()) == null
        ? ofPackedDays
        : TopicPosition.NONE;
  }

  private void moveBackTo(TopicPosition limit) throws IOException, SQLException {
    // The open days come first, since packing a day adds its position to that of the packed days.
    for (var day : ofOpenDays.entrySet()) {
      if (day.getValue().exceeds(limit)) {
        writer.write(day.getKey(), open -> open.limitPosition(limit));
      }
    }
    limit.limitPackedDays(data);
    // Without its damaged file, a day is read again only once. This step comes last, so that the
    // next start still finds the damage if this process is killed.
    for (var day : damagedDays.entrySet()) {
      writer.close();
      DayFile.isSetAside(data.openDay(day.getKey()), day.getValue());
    }
  }
}
