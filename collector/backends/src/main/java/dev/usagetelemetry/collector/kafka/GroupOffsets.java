package dev.usagetelemetry.collector.kafka;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.TopicPosition;
import dev.usagetelemetry.collector.topic.TopicOffsets;
import dev.usagetelemetry.collector.topic.TopicStore;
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
 * Decides at which Kafka offsets a store starts to read, and commits its progress to the consumer
 * group. A data folder starts at its own offsets, unless the topic may have been restored to an
 * earlier state. Its commits also list its deletions as metadata, so that they survive the loss of
 * its disk (collector/contributing/decisions/0040).
 */
final class GroupOffsets {

  private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);

  /**
   * The first line of the metadata that a data folder adds to its Kafka commits. A commit without
   * it comes from a folder that keeps no offsets.
   */
  private static final String FORMAT = "usage-telemetry 1";

  /**
   * The size limit for a commit's metadata, which is a broker's default for {@code
   * offset.metadata.max.bytes}.
   */
  private static final int MAX_NOTE_LENGTH = 4_096;

  private final Consumer<?, ?> consumer;
  private final TopicStore store;
  private final Duration timeout;
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();

  /** The consumer group's offsets as of this reader's last successful seek or commit. */
  private final Map<TopicPartition, Long> expected = new HashMap<>();

  private final Set<String> logged = new HashSet<>();
  private int maxNoteLength = MAX_NOTE_LENGTH;

  GroupOffsets(Consumer<?, ?> consumer, TopicStore store, Duration timeout) {
    this.consumer = consumer;
    this.store = store;
    this.timeout = timeout;
  }

  /**
   * Moves the consumer, in each assigned partition, to the first message that the store may lack
   * and that Kafka still has.
   */
  void seek(String topicId) throws NotStored, IOException {
    var partitions = consumer.assignment();
    committed = new HashMap<>(consumer.committed(partitions, timeout));
    committed.values().removeIf(Objects::isNull);
    var first = consumer.beginningOffsets(partitions, timeout);
    var end = consumer.endOffsets(partitions, timeout);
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
        logOnce(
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
      logOnce(
          Level.INFO,
          "This folder lacks %d messages that its group has read, and reads them now"
              .formatted(behindGroup));
    }
    store.skipTo(new TopicPosition(skipped));
    if (lost > 0) {
      logOnce(
          Level.WARN,
          "The topic no longer has %d messages that this store lacks, so the figures of their days are too low"
              .formatted(lost));
    }
  }

  /**
   * Returns the consumer group's offsets that this reader has not seen before, which may show that
   * Kafka was restored. The others are left out because a data folder is normally slightly ahead of
   * them, and must not rewind after each failed attempt.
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
    offsets.forEach((partition, offset) ->
        next.put(TopicPosition.partition(topicId, partition.partition()), offset));
    return new TopicPosition(next);
  }

  /**
   * Returns the store's own offsets, or empty if reading should start at the consumer group's
   * offsets.
   */
  private Optional<TopicPosition> ownPosition(String topicId) throws NotStored, IOException {
    var own = store.position();
    if (own.isEmpty() && store.hasOwnPosition() && noteOfGroup().isPresent()) {
      // The group's last commit came from a folder that stored its own offsets. This folder has
      // none, so it is an older backup, and must read the topic from the start.
      return Optional.of(TopicPosition.NONE);
    } else if (own.filter(position -> position.isOnlyOfOtherTopicsThan(topicId)).isPresent()) {
      logOnce(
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

  /** Logs a line only once, because each retry after a failure would repeat it. */
  private void logOnce(Level level, String line) {
    if (logged.add(line)) {
      LOG.atLevel(level).log(line);
    }
  }

  /**
   * Commits the consumer's offsets, with as many of the store's deletions as fit into the metadata,
   * if either has changed. Call this only when all messages read so far are stored.
   */
  void commit() throws IOException {
    var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
    for (var partition : consumer.assignment()) {
      var note = partition.partition() == 0 && store.hasOwnPosition() ? note() : "";
      offsets.put(partition, new OffsetAndMetadata(consumer.position(partition, timeout), note));
    }
    if (!offsets.equals(committed)) {
      try {
        consumer.commitSync(offsets, timeout);
        committed = offsets;
        expectCommitted();
      } catch (OffsetMetadataTooLarge lowerLimit) {
        maxNoteLength /= 2;
      }
    }
  }

  private String note() throws IOException {
    var note = new StringBuilder(FORMAT);
    for (var line : store.deletions()) {
      if (note.length() + 1 + line.length() <= maxNoteLength) {
        note.append('\n').append(line);
      }
    }
    return note.length() <= maxNoteLength ? note.toString() : "";
  }
}
