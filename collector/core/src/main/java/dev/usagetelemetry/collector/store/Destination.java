package dev.usagetelemetry.collector.store;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Where received messages are stored: a folder on this machine, or a Kafka topic. */
public interface Destination {

  /**
   * Stores a message. It is safe only when the future completes.
   *
   * @throws NotStored if waiting would not help
   */
  CompletionStage<@Nullable Void> store(StoredMessage message) throws NotStored;

  /** Whether messages can be stored, as far as one knows. */
  boolean isUp();
}
