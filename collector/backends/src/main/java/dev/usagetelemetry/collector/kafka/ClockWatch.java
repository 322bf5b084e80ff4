package dev.usagetelemetry.collector.kafka;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the clock was set back. Kafka's clients time their polls, heartbeats and
 * reconnections by that clock, and would wait until it has caught up. So their owner replaces them.
 */
final class ClockWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  /** A client gets over a smaller step by itself. */
  private static final long NOTICEABLE_MILLIS = 5_000;

  private final Thread thread;

  /** Begins to watch, on a thread that ends with the process. */
  ClockWatch(Runnable whenSetBack) {
    var first = lead();
    thread = new Thread(() -> watch(first, whenSetBack), "clock-watch");
    thread.setDaemon(true);
    thread.start();
  }

  private static void watch(long first, Runnable whenSetBack) {
    var before = first;
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(1);
        var now = lead();
        if (before - now > NOTICEABLE_MILLIS) {
          LOG.warn(
              "The clock was set back by {} seconds, so Kafka is connected anew",
              (before - now) / 1000);
          try {
            whenSetBack.run();
          } catch (IllegalArgumentException refused) {
            LOG.warn("{}", refused.getMessage());
          }
        }
        before = now;
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** How far the clock is ahead of one that cannot jump, in milliseconds. */
  private static long lead() {
    return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
