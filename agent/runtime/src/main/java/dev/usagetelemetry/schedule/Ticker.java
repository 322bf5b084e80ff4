package dev.usagetelemetry.schedule;

import java.util.concurrent.locks.LockSupport;

/** A monotonic clock in nanoseconds, and a way to wait for it. */
public class Ticker {

  /** The deadline that makes {@link #parkUntil} wait until the thread is unparked. */
  public static final long NEVER = Long.MAX_VALUE;

  private final long origin;

  public Ticker() {
    this(0);
  }

  /** Creates a ticker whose time 0 was that many nanoseconds ago. */
  public Ticker(long nanosAgo) {
    this.origin = System.nanoTime() - nanosAgo;
  }

  public long nanos() {
    return System.nanoTime() - origin;
  }

  /** Parks the current thread until the given time or until it is unparked; may return early. */
  public void parkUntil(long nanos) {
    // Clear the interrupt flag: an interrupted thread does not park at all, and the caller's loop
    // would spin.
    Thread.interrupted();
    if (nanos == NEVER) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, nanos - nanos());
    }
  }
}
