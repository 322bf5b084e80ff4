package dev.usagetelemetry.schedule;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A clock that advances only when somebody waits. Tests can schedule events, and can make the
 * machine sleep past a deadline.
 */
public final class SimulatedTicker extends Ticker {

  private final NavigableMap<Long, Runnable> plan = new TreeMap<>();
  private long now;
  private int parked;

  public void at(Duration time, Runnable event) {
    plan.put(time.toNanos(), event);
  }

  /** Simulates a sleeping machine: a thread that should wake in this period wakes at its end. */
  void sleep(Duration from, Duration to) {
    at(from, () -> now = to.toNanos());
  }

  /** Advances the clock, as if something took this long. */
  void advance(Duration duration) {
    now += duration.toNanos();
  }

  public Duration now() {
    return Duration.ofNanos(now);
  }

  /** How often somebody has parked. */
  int parkCount() {
    return parked;
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public void parkUntil(long nanos) {
    parked++;
    var next = plan.firstEntry();
    if (next != null && next.getKey() <= nanos) {
      plan.pollFirstEntry();
      now = Math.max(now, next.getKey());
      next.getValue().run();
    } else if (nanos == NEVER) {
      throw new AssertionError("parked for ever");
    } else {
      now = Math.max(now, nanos);
    }
  }
}
