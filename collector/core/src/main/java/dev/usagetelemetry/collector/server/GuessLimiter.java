package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.RateLimiter;
import java.time.Clock;

/**
 * Limits the wrong guesses at a password or token from each address. Repeating the same wrong value
 * has its own limit, and counts only once against the address, so that a server with an outdated
 * token does not lock out others behind the same NAT.
 */
final class GuessLimiter {
  private static final int MAX_PER_MINUTE = 10;

  private final RateLimiter different;
  private final RateLimiter repeated;

  GuessLimiter(Clock clock) {
    this.different = new RateLimiter(MAX_PER_MINUTE, clock);
    this.repeated = new RateLimiter(MAX_PER_MINUTE, clock);
  }

  /**
   * Returns whether a guess may be checked. If not, even the right secret must be refused, or the
   * reply would still reveal that it is right.
   */
  boolean allow(String address, String guess) {
    return !different.isAtLimit(address) && !repeated.isAtLimit(address + "\n" + guess);
  }

  void countWrong(String address, String guess) {
    if (repeated.count(address + "\n" + guess) == 1) {
      different.count(address);
    }
  }
}
