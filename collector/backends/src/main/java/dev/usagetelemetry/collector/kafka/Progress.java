package dev.usagetelemetry.collector.kafka;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether a store is storing, how far it is behind, and why. Another thread may ask. */
public final class Progress {

  private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);

  /** A shorter wait, as for a reader of a day's file, is not worth a line. */
  private static final long NOTICEABLE = Duration.ofSeconds(5).toNanos();

  private volatile boolean isReady;
  private volatile long completeAt = System.nanoTime();
  private @Nullable Long waitsSince;
  private boolean hasStored;
  private String logged = "";

  Progress() {}

  /** False until it has reached the topic, and after a failure until it has got on again. */
  public boolean isReady() {
    return isReady;
  }

  /** The age of the latest moment up to which all messages are known to be stored. */
  public double secondsBehind() {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - completeAt);
  }

  /** All messages up to this {@link System#nanoTime} are stored. */
  void complete(long at) {
    completeAt = at;
  }

  /** Whether a message was stored since the start. */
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

  /** Logs each cause once. */
  void waitFor(String cause) {
    isReady = false;
    if (waitsSince == null) {
      waitsSince = System.nanoTime();
    }
    if (!cause.equals(logged) && System.nanoTime() - waitsSince >= NOTICEABLE) {
      LOG.warn("Messages are waiting in Kafka: {}", cause);
      logged = cause;
    }
  }
}
