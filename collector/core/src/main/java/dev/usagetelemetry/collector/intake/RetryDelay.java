package dev.usagetelemetry.collector.intake;

import java.util.concurrent.ThreadLocalRandom;

/** Tells a sender when to retry: each at another time, or all would come back at once. */
final class RetryDelay {

  private static final int SHORTEST = 20;

  /**
   * In seconds. An agent waits for up to a quarter longer, and gives up on a message 15 minutes
   * after its first attempt.
   */
  private static final int LONGEST = 700;

  private RetryDelay() {}

  static String seconds() {
    return String.valueOf(ThreadLocalRandom.current().nextInt(SHORTEST, LONGEST + 1));
  }
}
