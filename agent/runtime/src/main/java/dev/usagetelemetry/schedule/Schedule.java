package dev.usagetelemetry.schedule;

import java.time.Duration;

/**
 * When messages are due: the first one some time after the start, then one at every interval. Times
 * count from the start and not from the previous message, so they do not drift. A machine that
 * slept for a week sends one message and not seven.
 *
 * @param shift added once, before the second message, so that nodes that restarted together stop
 *     reporting together
 */
public record Schedule(Duration first, Duration interval, Duration shift) {

  /**
   * The default time from the server's start to the first message. It is late enough that
   * short-lived servers, above all in tests, never report.
   */
  public static final Duration FIRST = Duration.ofHours(1);

  public static final Duration INTERVAL = Duration.ofHours(24);

  private static final long MIN_CHECK_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long MAX_CHECK_INTERVAL_NANOS = Duration.ofHours(1).toNanos();

  public Schedule {
    if (first.isNegative() || interval.isNegative() || interval.isZero() || shift.isNegative()) {
      throw new IllegalArgumentException("a schedule needs a positive interval");
    }
  }

  /**
   * Returns when to check for deprecated features again, in nanoseconds since the start. The pause
   * is the delay of the first message or a quarter of {@code last}, whichever is longer, but
   * between two seconds and an hour. So a vendor who tests with an early first message sees a
   * deprecation soon.
   *
   * @param last nanoseconds from the start to the last check or message
   */
  long nextDeprecationCheckAfter(long last) {
    var pause = Math.max(MIN_CHECK_INTERVAL_NANOS, Math.max(first.toNanos(), last / 4));
    return last + Math.min(pause, MAX_CHECK_INTERVAL_NANOS);
  }

  /**
   * Returns the first due time after {@code elapsed}. Both are nanoseconds since the server's
   * start.
   */
  public long nextAfter(long elapsed) {
    long firstNanos = first.toNanos();
    if (elapsed < firstNanos) {
      return firstNanos;
    }
    long intervalNanos = interval.toNanos();
    long begin = firstNanos + shift.toNanos();
    long passed = Math.max(0, elapsed - begin) / intervalNanos;
    return begin + (passed + 1) * intervalNanos;
  }
}
