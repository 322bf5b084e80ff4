package dev.usagetelemetry.collector.kafka;

import dev.usagetelemetry.collector.thread.VitalThreads;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the system clock was set back, so that Kafka's clients can be replaced. Their timers
 * use that clock, and would stall until it has caught up.
 */
final class ClockWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  /**
   * The clock must be set back by more than this to be reported. Kafka's clients recover from a
   * smaller step by themselves.
   */
  private static final long MIN_STEP_MILLIS = 5_000;

  private final Thread thread;

  /**
   * Starts a daemon thread that calls {@code whenSetBack} each time the system clock is set back by
   * more than five seconds.
   */
  ClockWatch(Runnable whenSetBack) {
    var first = clockOffset();
    thread = VitalThreads.create("clock-watch", () -> watch(first, whenSetBack));
    thread.start();
  }

  private static void watch(long first, Runnable whenSetBack) {
    var before = first;
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(1);
        var now = clockOffset();
        if (before - now > MIN_STEP_MILLIS) {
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

  /**
   * Returns the system clock minus the monotonic clock, in milliseconds. It drops when the system
   * clock is set back.
   */
  private static long clockOffset() {
    return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
