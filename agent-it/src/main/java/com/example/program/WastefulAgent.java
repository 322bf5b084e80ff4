package com.example.program;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** An agent that only wastes processor time. */
public final class WastefulAgent {

  private WastefulAgent() {}

  /** Called by the JVM, with the milliseconds of processor time to waste. */
  public static void premain(String millis) {
    var threads = ManagementFactory.getThreadMXBean();
    var end =
        threads.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(millis));
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }
}
