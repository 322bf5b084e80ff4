package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.RateLimiter;
import java.time.Clock;

/**
 * Limits the wrong guesses at a password or token from each address. A repeated wrong value has its
 * own limit and counts only once against the address, so that one server's outdated token does not
 * lock out others behind the same NAT.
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
   * Returns false if the address has made too many wrong guesses, or has repeated this guess too
   * often. The request must then be refused unchecked, or the reply would reveal a right guess.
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
