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

  /** The pauses between two looks for deprecated features, in nanoseconds. */
  private static final long SHORTEST_PAUSE = Duration.ofSeconds(2).toNanos();

  private static final long LONGEST_PAUSE = Duration.ofHours(1).toNanos();

  /** Requires a positive interval and no negative values. */
  public Schedule {
    if (first.isNegative() || interval.isNegative() || interval.isZero() || shift.isNegative()) {
      throw new IllegalArgumentException("a schedule needs a positive interval");
    }
  }

  /**
   * When to look for deprecated features again: after an hour. An earlier first message shortens
   * the pauses, so that a vendor can try a mark. They grow with the uptime, in case that setting
   * stays in production.
   *
   * @param last nanoseconds from the start to the last look or message
   */
  long nextLookAfter(long last) {
    var pause = Math.max(SHORTEST_PAUSE, Math.max(first.toNanos(), last / 4));
    return last + Math.min(pause, LONGEST_PAUSE);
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
