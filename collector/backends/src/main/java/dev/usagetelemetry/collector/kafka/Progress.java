package dev.usagetelemetry.collector.kafka;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the command {@code store} is storing messages from Kafka, and how far it is
 * behind. The health check and the metrics read it from other threads.
 */
public final class Progress {

  private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);

  /**
   * How long storing must be blocked before a warning is logged. Shorter waits are normal, as when
   * another process reads a day's file.
   */
  private static final long LOG_AFTER_NANOS = Duration.ofSeconds(5).toNanos();

  private volatile boolean isReady;
  private volatile long completeAt = System.nanoTime();
  private @Nullable Long waitsSince;
  private boolean hasStored;
  private String logged = "";

  Progress() {}

  /**
   * Returns whether the store is working: since its start or last failure, it has stored messages
   * or has caught up with the topic.
   */
  public boolean isReady() {
    return isReady;
  }

  /**
   * Returns the store's lag in seconds: the age of the latest moment up to which all messages are
   * known to be stored. Until the store first catches up, it counts from the start.
   */
  public double secondsBehind() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - completeAt);
  }

  /** Records that all messages that the topic had at this {@link System#nanoTime} are stored. */
  void complete(long at) {
    completeAt = at;
  }

  boolean hasStored() {
    return hasStored;
  }

  void noteStored() {
    hasStored = true;
    advance();
  }

  void advance() {
    if (!logged.isEmpty()) {
      LOG.info("Messages are stored again");
    }
    logged = "";
    waitsSince = null;
    isReady = true;
  }

  /**
   * Marks the store as not ready. Once it has been blocked for some seconds, logs the cause, but
   * not the same cause twice in a row.
   */
  void waitFor(String cause) {
    isReady = false;
    if (waitsSince == null) {
      waitsSince = System.nanoTime();
    }
    if (!cause.equals(logged) && System.nanoTime() - waitsSince >= LOG_AFTER_NANOS) {
      LOG.warn("Messages are waiting in Kafka: {}", cause);
      logged = cause;
    }
  }
}
