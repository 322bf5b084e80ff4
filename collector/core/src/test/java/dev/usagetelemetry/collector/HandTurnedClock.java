package dev.usagetelemetry.collector;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that stands still until a test turns it. */
public final class HandTurnedClock extends Clock {

  private volatile Instant now;

  /**
   * Sets the clock.
   *
   * @param now such as {@code 2026-11-27T12:00:00Z}
   */
  public HandTurnedClock(String now) {
    this.now = Instant.parse(now);
  }

  /** Turns it forward, or back by a negative duration. */
  public void turn(Duration by) {
    now = now.plus(by);
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }
}
