package dev.usagetelemetry.collector.intake;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Picks a random value for {@code Retry-After}, so that refused senders do not all come back at
 * once.
 */
enum RetryDelay {
  /**
   * An agent is told to wait at most 700 seconds, because it adds up to 25% and gives up 15 minutes
   * after the first attempt.
   */
  AGENT(700),
  /**
   * A relay is told to wait at most 60 seconds, which allows several attempts. OpenTelemetry's
   * Collector drops a batch if a wait would end over 300 seconds after the first attempt.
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
