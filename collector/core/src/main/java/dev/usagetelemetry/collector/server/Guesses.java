package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.AddressBudget;
import java.time.Clock;

/**
 * Limits the wrong guesses at a secret. A repeated one counts against itself, and only once against
 * its address: a server with last year's token must not lock out those behind the same NAT.
 */
final class Guesses {
  private static final int MOST_IN_A_MINUTE = 10;

  private final AddressBudget different;
  private final AddressBudget repeated;

  Guesses(Clock clock) {
    this.different = new AddressBudget(MOST_IN_A_MINUTE, clock);
    this.repeated = new AddressBudget(MOST_IN_A_MINUTE, clock);
  }

  /** If not, even the right secret has to be refused, or the answer would still tell it. */
  boolean allow(String address, String guess) {
    return !different.isSpent(address) && !repeated.isSpent(address + "\n" + guess);
  }

  void countWrong(String address, String guess) {
    if (repeated.count(address + "\n" + guess) == 1) {
      different.count(address);
    }
  }
}
