package com.example.program.host;

import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Getters that hang, each in a different way. */
final class Stuck {

  private final CountDownLatch never = new CountDownLatch(1);
  private final Object taken = new Object();

  /** Starts a thread that takes a lock and keeps it. */
  void begin() {
    var holder =
        new Thread(() -> {
          synchronized (taken) {
            waitForEver();
          }
        });
    holder.setDaemon(true);
    holder.start();
  }

  int waits() throws InterruptedException {
    never.await();
    return 1;
  }

  /** Ignores interrupts. */
  int waitsForEver() {
    waitForEver();
    return 1;
  }

  int parks() {
    while (never.getCount() > 0) {
      LockSupport.park(this);
    }
    return 1;
  }

  int spins() {
    var turns = 0;
    while (never.getCount() > 0) {
      turns++;
    }
    return turns;
  }

  int wantsALock() {
    synchronized (taken) {
      return 1;
    }
  }

  int sleepsALittleTooLong() throws InterruptedException {
    return never.await(4, TimeUnit.SECONDS) ? 1 : 2;
  }

  Object whoseTextWaits() {
    return new Object() {
      @Override
      public String toString() {
        waitForEver();
        return "late";
      }
    };
  }

  Iterable<Integer> whoseNextWaits() {
    return endless(() -> {
      waitForEver();
      return 1;
    });
  }

  /** Has more than a million elements, and takes 1 ms for each. */
  Iterable<Integer> slowly() {
    return endless(() -> {
      LockSupport.parkNanos(1_000_000);
      return 1;
    });
  }

  /** Always has another element. */
  static Iterable<Integer> endless(Supplier<Integer> next) {
    return () ->
        new Iterator<>() {
          @Override
          public boolean hasNext() {
            return true;
          }

          @Override
          public Integer next() {
            return next.get();
          }
        };
  }

  int calculates() {
    var found = 0;
    for (var i = 2L; never.getCount() > 0; i++) {
      found += isPrime(i) ? 1 : 0;
    }
    return found;
  }

  private static boolean isPrime(long number) {
    for (var i = 2L; i * i <= number; i++) {
      if (number % i == 0) {
        return false;
      }
    }
    return true;
  }

  private void waitForEver() {
    while (never.getCount() > 0) {
      try {
        never.await();
      } catch (InterruptedException notImpressed) {
        // Keeps waiting.
      }
    }
  }
}
