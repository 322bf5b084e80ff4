package dev.usagetelemetry.schedule;

import java.time.Duration;

/**
 * When messages are due: the first one some time after the start, then one at every interval. Times
 * count from the start and not from the previous message, so they do not drift. A machine that
 * slept for a week sends one message and not seven.
 *
 * @param shift added once, before the second message, so that nodes that restarted together stop
 *     reporting together
 * @param looksEarly whether an early first message also makes the agent look for deprecated
 *     features sooner, for a vendor who tries a profile
 */
public record Schedule(Duration first, Duration interval, Duration shift, boolean looksEarly) {

  /** Late enough that short-lived servers, above all in tests, never report. */
  public static final Duration FIRST = Duration.ofHours(1);

  /** Once a day. */
  public static final Duration INTERVAL = Duration.ofHours(24);

  private static final long LOOK_NANOS = Duration.ofHours(1).toNanos();

  /** With a look for deprecated features every hour. */
  public Schedule(Duration first, Duration interval, Duration shift) {
    this(first, interval, shift, false);
  }

  /** Requires a positive interval and no negative values. */
  public Schedule {
    if (first.isNegative() || interval.isNegative() || interval.isZero() || shift.isNegative()) {
      throw new IllegalArgumentException("a schedule needs a positive interval");
    }
  }

  /**
   * When to look for deprecated features again: after an hour at most. Shorter pauses grow with the
   * uptime, so that a setting for a trial costs nothing if it stays in production.
   *
   * @param last nanoseconds from the start to the last look or message
   */
  long nextLookAfter(long last) {
    var pause = looksEarly ? Math.max(first.toNanos(), last / 4) : LOOK_NANOS;
    return last + Math.min(pause, LOOK_NANOS);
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
