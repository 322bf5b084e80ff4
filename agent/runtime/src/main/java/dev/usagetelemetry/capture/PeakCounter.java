package dev.usagetelemetry.capture;

import java.util.concurrent.atomic.AtomicLong;

/** The most of something that goes up and down, such as open connections. */
final class PeakCounter {

  private final AtomicLong level = new AtomicLong();
  private final AtomicLong highest = new AtomicLong();

  void raise() {
    reach(level.incrementAndGet());
  }

  /** Never below zero: a server may close something twice, or close what it failed to open. */
  void lower() {
    var before = level.get();
    while (before > 0 && !level.compareAndSet(before, before - 1)) {
      before = level.get();
    }
  }

  private void reach(long now) {
    var before = highest.get();
    while (before < now && !highest.compareAndSet(before, now)) {
      before = highest.get();
    }
  }

  /**
   * The peak of the current period.
   *
   * @param endsPeriod whether the next period begins now, with what is still open
   */
  long read(boolean endsPeriod) {
    if (!endsPeriod) {
      return highest.get();
    }
    var peak = highest.getAndSet(0);
    reach(level.get());
    return peak;
  }
}
