package dev.usagetelemetry.collector.intake;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Picks a random value for {@code Retry-After}, so that refused senders do not all come back at
 * once.
 */
enum RetryDelay {
  /**
   * The longest delay for an agent, which adds up to 25% to it and gives up on a message 15 minutes
   * after the first attempt.
   */
  AGENT(700),
  /**
   * The longest delay for a relay. OpenTelemetry's Collector drops a batch as soon as a wait would
   * end more than 300 seconds after the first attempt, and this value allows several attempts.
   */
  RELAY(60);

  private static final int MIN_SECONDS = 20;

  private final int maxSeconds;

  RetryDelay(int maxSeconds) {
    this.maxSeconds = maxSeconds;
  }

  String seconds() {
    return String.valueOf(ThreadLocalRandom.current().nextInt(MIN_SECONDS, maxSeconds + 1));
  }
}
