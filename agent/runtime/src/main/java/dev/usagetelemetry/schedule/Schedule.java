package dev.usagetelemetry.schedule;

import java.time.Duration;

/**
 * When messages are due: the first some time after the server's start, then one at every interval.
 * Times count from the start, so they do not drift, and missed messages are not made up for.
 *
 * @param shift added once, before the second message, so that nodes that restarted together stop
 *     reporting together
 */
public record Schedule(Duration first, Duration interval, Duration shift) {

  /**
   * The default delay of the first message, long enough that short-lived servers, as in tests,
   * never report.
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
   * Returns when to check for deprecated features again. The pause is the first message's delay or
   * a quarter of {@code last}, whichever is longer, but between two seconds and an hour. So a
   * vendor who tests with an early first message sees a deprecation soon.
   *
   * @param last the time of the last check or message; like the result, in nanoseconds since the
   *     server's start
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
