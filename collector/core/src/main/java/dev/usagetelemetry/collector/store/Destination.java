package dev.usagetelemetry.collector.store;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Where received messages are stored: a folder on this machine, or a Kafka topic. */
public interface Destination {

  /**
   * Stores a message. The message is durable only when the returned stage completes.
   *
   * @throws NotStored if the message is refused at once, as when the destination is down or full
   */
  CompletionStage<@Nullable Void> store(StoredMessage message) throws NotStored;

  /** Returns whether messages can currently be stored, as far as is known. */
  boolean isUp();
}
