package dev.usagetelemetry.collector.kafka;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.TopicOffsets;
import dev.usagetelemetry.collector.store.TopicPosition;
import dev.usagetelemetry.collector.store.TopicStore;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Where a reader begins, and what it tells its consumer group. A folder's own position counts
 * before the group's offsets, unless the group is behind it. With those offsets, Kafka keeps a note
 * of the folder's deletions, which so outlive the folder's disk (contributing/decisions/0040).
 */
final class GroupOffsets {

  private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);

  /** The first line of a note. Stores up to 1.1.0 wrote none. */
  private static final String FORMAT = "usage-telemetry 1";

  /** In characters: a broker's default for offset.metadata.max.bytes. */
  private static final int LONGEST_NOTE = 4_096;

  private final Consumer<?, ?> consumer;
  private final TopicStore store;
  private final Duration patience;
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();

  /** The group's offsets as of the last seek or commit that succeeded. */
  private final Map<TopicPartition, Long> expected = new HashMap<>();

  private final Set<String> told = new HashSet<>();
  private int longestNote = LONGEST_NOTE;

  GroupOffsets(Consumer<?, ?> consumer, TopicStore store, Duration patience) {
    this.consumer = consumer;
    this.store = store;
    this.patience = patience;
  }

  /** Moves the consumer to the first message that the store lacks, in each of its partitions. */
  void seek(String topicId) throws NotStored, IOException {
    var partitions = consumer.assignment();
    committed = new HashMap<>(consumer.committed(partitions, patience));
    committed.values().removeIf(Objects::isNull);
    var first = consumer.beginningOffsets(partitions, patience);
    var end = consumer.endOffsets(partitions, patience);
    var shortened =
        store.rewind(
            new TopicOffsets(
                position(topicId, first), position(topicId, end), position(topicId, unexpected())));
    expectCommitted();
    var own = ownPosition(topicId);
    var skipped = new TreeMap<String, Long>();
    var lost = 0L;
    var behindGroup = 0L;
    for (var partition : partitions) {
      var name = TopicPosition.partition(topicId, partition.partition());
      long group =
          Optional.ofNullable(committed.get(partition)).map(OffsetAndMetadata::offset).orElse(0L);
      long wanted = own.map(position -> position.next().getOrDefault(name, 0L)).orElse(group);
      long oldest = requireNonNull(first.get(partition));
      var start = Math.max(wanted, oldest);
      if (shortened.contains(name) || wanted > requireNonNull(end.get(partition))) {
        tell(
            Level.WARN,
            "Partition %s has lost messages that were read from it, so it is read from its beginning"
                .formatted(partition));
        start = oldest;
      }
      if (own.isEmpty() || wanted < oldest) {
        skipped.put(name, start);
      }
      lost += Math.max(0, oldest - wanted);
      behindGroup += Math.max(0, group - start);
      consumer.seek(partition, start);
    }
    if (behindGroup > 0 && store.hasOwnPosition()) {
      store.inherit(noteOfGroup().orElse("").lines().toList());
      tell(
          Level.INFO,
          "This folder lacks %d messages that its group has read, and reads them now"
              .formatted(behindGroup));
    }
    store.skipTo(new TopicPosition(skipped));
    if (lost > 0) {
      tell(
          Level.WARN,
          "The topic no longer has %d messages that this store lacks, so the figures of their days are too low"
              .formatted(lost));
    }
  }

  /**
   * Returns the group's offsets, without those that are still where this reader has left them. A
   * folder is always a moment ahead of those, and must not go back for each failed attempt.
   */
  private Map<TopicPartition, Long> unexpected() {
    var offsets = new HashMap<TopicPartition, Long>();
    committed.forEach((partition, group) -> offsets.put(partition, group.offset()));
    offsets.entrySet().removeAll(expected.entrySet());
    return offsets;
  }

  private void expectCommitted() {
    committed.forEach((partition, group) -> expected.put(partition, group.offset()));
  }

  private static TopicPosition position(String topicId, Map<TopicPartition, Long> offsets) {
    var next = new TreeMap<String, Long>();
    offsets.forEach(
        (partition, offset) ->
            next.put(TopicPosition.partition(topicId, partition.partition()), offset));
    return new TopicPosition(next);
  }

  /** Empty if the group's offsets count. */
  private Optional<TopicPosition> ownPosition(String topicId) throws NotStored, IOException {
    var own = store.position();
    if (own.isEmpty() && store.hasOwnPosition() && noteOfGroup().isPresent()) {
      // A folder with a position has written these offsets, so this one is an older backup.
      return Optional.of(TopicPosition.NONE);
    } else if (own.filter(position -> position.isOnlyOfOtherTopicsThan(topicId)).isPresent()) {
      tell(
          Level.WARN,
          "This folder was filled from another topic, or the topic was created anew. It is read from its beginning, and the folder lacks whatever it had not read of the former one");
    }
    return own;
  }

  private Optional<String> noteOfGroup() {
    return committed.values().stream()
        .map(OffsetAndMetadata::metadata)
        .filter(text -> text.startsWith(FORMAT))
        .findAny();
  }

  /** Each attempt after a failure finds the same again. */
  private void tell(Level level, String line) {
    if (told.add(line)) {
      LOG.atLevel(level).log(line);
    }
  }

  /** Commits how far the consumer has read, unless the group knows. All of that must be stored. */
  void commit() throws IOException {
    var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
    for (var partition : consumer.assignment()) {
      var note = partition.partition() == 0 && store.hasOwnPosition() ? note() : "";
      offsets.put(partition, new OffsetAndMetadata(consumer.position(partition, patience), note));
    }
    if (!offsets.equals(committed)) {
      try {
        consumer.commitSync(offsets, patience);
        committed = offsets;
        expectCommitted();
      } catch (OffsetMetadataTooLarge lowerLimit) {
        longestNote /= 2;
      }
    }
  }

  private String note() throws IOException {
    var note = new StringBuilder(FORMAT);
    for (var line : store.deletions()) {
      if (note.length() + 1 + line.length() <= longestNote) {
        note.append('\n').append(line);
      }
    }
    return note.length() <= longestNote ? note.toString() : "";
  }
}
