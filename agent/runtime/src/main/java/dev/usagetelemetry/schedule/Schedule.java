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

  /** Late enough that short-lived servers, above all in tests, never report. */
  public static final Duration FIRST = Duration.ofHours(1);

  /** Once a day. */
  public static final Duration INTERVAL = Duration.ofHours(24);

  /** Requires a positive interval and no negative values. */
  public Schedule {
    if (first.isNegative() || interval.isNegative() || interval.isZero() || shift.isNegative()) {
      throw new IllegalArgumentException("a schedule needs a positive interval");
    }
  }

  /**
   * How often the agent looks for deprecated features: every hour. Somebody who tries it with an
   * earlier first message does not wait longer for these lines either.
   */
  long nanosBetweenLooks() {
    return Math.min(FIRST.toNanos(), Math.max(first.toNanos(), Duration.ofSeconds(2).toNanos()));
  }

  /**
   * The next message that is due strictly after a moment.
   *
   * @param elapsed nanoseconds since the start
   * @return nanoseconds since the start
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
