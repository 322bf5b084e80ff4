package dev.usagetelemetry.collector.intake;

import java.util.concurrent.ThreadLocalRandom;

/** Tells a sender when to retry: each at another time, or all would come back at once. */
enum RetryDelay {
  /**
   * An agent waits for up to a quarter longer, and gives up on a message 15 minutes after its first
   * attempt.
   */
  AGENT(700),
  /**
   * OpenTelemetry's Collector drops a batch as soon as a wait would end more than 300 seconds after
   * its first attempt. This leaves it several.
   */
  RELAY(60);

  private static final int SHORTEST = 20;

  /** In seconds. */
  private final int longest;

  RetryDelay(int longest) {
    this.longest = longest;
  }

  String seconds() {
    return String.valueOf(ThreadLocalRandom.current().nextInt(SHORTEST, longest + 1));
  }
}
