package dev.usagetelemetry.count;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tracks the peak of a quantity that goes up and down, such as open connections.
 *
 * <p>A shared gauge would make all threads write to one cache line. So this works like a pool:
 * going up takes a free permit or creates one, and going down frees one. The number of permits is
 * then the peak. Threads are spread over slots that hold one permit each, so that they seldom
 * contend (contributing/decisions/0025).
 */
final class PeakCounter {

  /**
   * The state of a slot that holds a free permit (one unit of the peak that is not in use now). The
   * state is in a slot's two lowest bits; the bits above count its changes.
   */
  private static final int FREE = 1;

  private static final int HELD = 2;
  private static final int EMPTY = 0;
  private static final int STATE = 3;

  /**
   * The distance between two slots of the array, in longs. It is two cache lines to avoid false
   * sharing, since processors fetch them in pairs.
   */
  private static final int SPACING = 16;

  private static final int SLOTS =
      Math.min(Integer.highestOneBit(Runtime.getRuntime().availableProcessors()) * 8, 64);

  private final AtomicLongArray slots = new AtomicLongArray((SLOTS + 1) * SPACING);
  private final Spare free = new Spare();
  private final Spare held = new Spare();
  private final AtomicLong created = new AtomicLong();

  /**
   * How many permits (units of the peak) were removed because they were not in use when a counting
   * period ended.
   */
  private long retired;

  /**
   * Counts the free or the held permits (units of the peak) that are in no thread's slot, as the
   * difference of two numbers that only grow.
   */
  private static final class Spare {
    private final AtomicLong added = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();
  }

  void raise() {
    if (!change(ownSlot(), FREE, HELD)) {
      if (!take(FREE, free)) {
        created.incrementAndGet();
      }
      put(HELD, held);
    }
  }

  /**
   * Decrements the gauge, but never below zero: a server may close something twice, or close what
   * it failed to open.
   */
  void lower() {
    if (!change(ownSlot(), HELD, FREE) && take(HELD, held)) {
      put(FREE, free);
    }
  }

  /**
   * Returns the peak of the current counting period.
   *
   * @param endsPeriod whether the next period begins now, with the current level as its first peak
   */
  synchronized long read(boolean endsPeriod) {
    var permits = created.get();
    var peak = permits - retired;
    // To begin a new counting period, lower the peak to the current level by removing its unused
    // units (the free permits). Stop if another thread has raised the peak meanwhile, since no
    // permit was free then.
    while (endsPeriod && created.get() == permits && take(FREE, free)) {
      retired++;
    }
    return peak;
  }

  private static int ownSlot() {
    return (((int) Thread.currentThread().getId() & (SLOTS - 1)) + 1) * SPACING;
  }

  private boolean change(int slot, int from, int to) {
    var before = slots.get(slot);
    return (before & STATE) == from && slots.compareAndSet(slot, before, (before | STATE) + 1 + to);
  }

  private void put(int state, Spare spare) {
    if (!change(ownSlot(), EMPTY, state)) {
      spare.added.incrementAndGet();
    }
  }

  /**
   * Takes a permit (one unit of the peak) in this state from the spares or any thread's slot, and
   * returns false if there is none. One scan could miss a permit that moves meanwhile, but if two
   * scans find none and no change between them, there was a moment without one.
   */
  private boolean take(int state, Spare spare) {
    for (long before = -1; ; ) {
      var taken = spare.taken.get();
      var changes = spare.added.get();
      var isThere = taken < changes;
      if (isThere && spare.taken.compareAndSet(taken, taken + 1)) {
        return true;
      }
      for (var slot = SPACING; !isThere && slot < slots.length(); slot += SPACING) {
        var seen = slots.get(slot);
        isThere = (seen & STATE) == state;
        if (isThere && change(slot, state, EMPTY)) {
          return true;
        }
        changes += seen;
      }
      if (!isThere && changes == before) {
        return false;
      }
      before = isThere ? -1 : changes;
    }
  }
}
