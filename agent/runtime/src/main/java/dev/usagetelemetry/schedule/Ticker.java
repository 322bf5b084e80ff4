package dev.usagetelemetry.schedule;

import java.util.concurrent.locks.LockSupport;

/**
 * A clock that only goes forward, and a way to wait for it. Clock changes and daylight saving time
 * have no effect.
 */
public class Ticker {

  /** For {@link #parkUntil}: until woken. */
  public static final long NEVER = Long.MAX_VALUE;

  private final long origin;

  /** Starts at zero. */
  public Ticker() {
    this(0);
  }

  /** Starts as if it had been made that many nanoseconds ago. */
  public Ticker(long nanosAgo) {
    this.origin = System.nanoTime() - nanosAgo;
  }

  /** Nanoseconds since the ticker was made; never goes back. */
  public long nanos() {
    return System.nanoTime() - origin;
  }

  /** Parks the current thread until the given time or until it is unparked; may return early. */
  public void parkUntil(long nanos) {
    // An interrupted thread does not park at all. If other code interrupted this thread, it would
    // spin.
    Thread.interrupted();
    if (nanos == NEVER) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, nanos - nanos());
    }
  }
}
