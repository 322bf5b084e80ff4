package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the messages of a topic go. A message that is stored twice counts once. */
public interface TopicStore extends AutoCloseable {

  /**
   * Stores messages. All of them are safe when it returns; if it fails, some may be.
   *
   * @param records in the order of each partition
   * @throws NotStored if it may succeed later
   * @throws IOException if somebody has to change a setting first
   */
  void store(List<TopicRecord> records) throws NotStored, IOException, InterruptedException;

  /**
   * Whether it keeps its own position, as a folder does. It then needs all partitions. Otherwise,
   * several readers may share the topic.
   */
  default boolean hasOwnPosition() {
    return false;
  }

  /** How far it has read; empty if only the consumer group knows. */
  default Optional<TopicPosition> position() throws NotStored, IOException {
    return Optional.empty();
  }

  /**
   * Moves the store's own position back wherever the topic may have messages before that position
   * which the store lacks, as after Kafka was restored from a snapshot.
   *
   * @return the partitions that end before the former position, and so have lost messages
   */
  default Set<String> rewind(TopicOffsets topic) throws NotStored, IOException {
    return Set.of();
  }

  /** Notes that it will never get the messages before a position. */
  default void skipTo(TopicPosition position) throws NotStored {}

  /**
   * What was deleted here, for the store that replaces this one: lines, the most important first.
   */
  default List<String> deletions() throws IOException {
    return List.of();
  }

  /**
   * Takes over the {@link #deletions} of the store that it replaces, before it reads the topic
   * again.
   */
  default void inherit(List<String> deletions) throws NotStored {}

  /** Lets other processes have the files that no message needs now. */
  default void rest() {}

  @Override
  void close();
}
