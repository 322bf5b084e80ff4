package dev.usagetelemetry.schedule;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * When to retry sending a message: at most 3 attempts in all, within a time window. The agent's
 * window is 15 minutes or a quarter of the reporting interval, whichever is shorter.
 *
 * @param window the longest time between the starts of the first and the last attempt
 */
public record RetryPlan(Duration window) {

  private static final int MAX_ATTEMPTS = 3;
  private static final Duration MAX_WINDOW = Duration.ofMinutes(15);

  public static RetryPlan within(Duration interval) {
    Duration quarter = interval.dividedBy(4);
    return new RetryPlan(quarter.compareTo(MAX_WINDOW) < 0 ? quarter : MAX_WINDOW);
  }

  /**
   * Returns how long to wait before the next attempt to send: a fifteenth of the window after the
   * first attempt and a third after the second, or longer if the endpoint asks for it.
   *
   * @param made attempts made so far, at least 1
   * @param sinceFirst the time since the start of the first attempt
   * @param retryAfterSeconds the delay that the endpoint asked for
   * @return empty if no attempt is left, or if the next would start after the window
   */
  public Optional<Duration> delayAfter(
      int made, Duration sinceFirst, OptionalLong retryAfterSeconds) {
    if (made >= MAX_ATTEMPTS) {
      return Optional.empty();
    }
    long asked = retryAfterSeconds.orElse(0);
    if (asked > window.toSeconds()) {
      return Optional.empty();
    }
    Duration own = made == 1 ? window.dividedBy(15) : window.dividedBy(3);
    Duration requested = Duration.ofSeconds(Math.max(0, asked));
    Duration delay = requested.compareTo(own) > 0 ? requested : own;
    return sinceFirst.plus(delay).compareTo(window) <= 0 ? Optional.of(delay) : Optional.empty();
  }
}
