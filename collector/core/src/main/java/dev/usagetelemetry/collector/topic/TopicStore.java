package dev.usagetelemetry.collector.topic;

import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.TopicPosition;
import dev.usagetelemetry.collector.store.TopicRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A destination for the messages of a Kafka topic. A message that is stored twice counts once. */
public interface TopicStore extends AutoCloseable {

  /**
   * Stores messages durably. If it throws, some may have been stored.
   *
   * @param records the messages, in offset order within each partition
   * @throws NotStored if a retry may succeed
   * @throws IOException if an operator has to change a setting first
   */
  void store(List<TopicRecord> records) throws NotStored, IOException, InterruptedException;

  /**
   * Returns whether this store keeps its own Kafka offsets, as a data folder does. Such a store
   * must read all partitions itself.
   */
  default boolean hasOwnPosition() {
    return false;
  }

  /**
   * Returns the offsets up to which this store has read, or empty if only the consumer group knows
   * them.
   */
  default Optional<TopicPosition> position() throws NotStored, IOException {
    return Optional.empty();
  }

  /**
   * Moves the store's own offsets back wherever the topic may have earlier messages that the store
   * lacks, as after Kafka was restored from a snapshot.
   *
   * @return the partitions that end before the former offset, and so have lost messages
   */
  default Set<String> rewind(TopicOffsets topic) throws NotStored, IOException {
    return Set.of();
  }

  /**
   * Advances the store's own Kafka offsets, if it keeps any, to at least {@code position}, because
   * it will never get the messages before it.
   */
  default void skipTo(TopicPosition position) throws NotStored {}

  /**
   * Returns the records of what was deleted from this store, as lines of text with the most
   * important first, so that a replacement store can {@link #inherit} them.
   */
  default List<String> deletions() throws IOException {
    return List.of();
  }

  /**
   * Takes over the {@link #deletions} of the store that this store replaces, so that deleted data
   * is not stored again. Call it before the topic is replayed.
   */
  default void inherit(List<String> deletions) throws NotStored {}

  /**
   * Releases the files that are not needed for the next message, so that other processes can open
   * them.
   */
  default void releaseFiles() {}

  @Override
  void close();
}
