package dev.usagetelemetry.collector.store;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Where received messages are stored: a folder on this machine, or a Kafka topic. */
public interface Destination {

  /**
   * Stores a message, which is durable once the returned stage completes normally.
   *
   * @throws NotStored if the message is refused at once, as when the destination is down or full
   */
  CompletionStage<@Nullable Void> store(StoredMessage message) throws NotStored;

  boolean isUp();
}
