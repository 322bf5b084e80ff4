package dev.usagetelemetry.attach;

import dev.usagetelemetry.wiring.InstrumentedClasses;
import dev.usagetelemetry.wiring.TelemetryStatus;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Adds up what the agent has cost in this JVM so far. */
final class Cost {

  private static final String THREAD = "usage-telemetry";

  private Cost() {}

  /**
   * Adds the loaded classes of ours and of our libraries, the milliseconds of our one permanent
   * thread, without its short-lived readers, and the bytes that the endpoint accepted.
   */
  static void addTo(
      JsonGenerator answer, Instrumentation instrumentation, @Nullable TelemetryStatus status) {
    var ours = Cost.class.getClassLoader();
    var classes =
        Stream.of(new InstrumentedClasses(instrumentation).loaded())
            .filter(loaded -> loaded.getClassLoader() == ours)
            .count();
    answer.writeNumberProperty("classes", classes);
    var cpuMillis = ofOurThread();
    if (cpuMillis >= 0) {
      answer.writeNumberProperty("cpuMillis", cpuMillis);
    }
    answer.writeNumberProperty("sentBytes", status == null ? 0 : status.sentBytes());
  }

  /**
   * Adds up all threads with this name: a second one writes texts and may be stuck in a log. -1 if
   * the JVM does not tell.
   */
  private static long ofOurThread() {
    ThreadMXBean threads;
    try {
      threads = ManagementFactory.getThreadMXBean();
    } catch (LinkageError noManagement) {
      // A runtime may have been made without java.management.
      return -1;
    }
    if (!threads.isThreadCpuTimeSupported()) {
      return -1;
    }
    var total = -1L;
    for (var thread : Thread.getAllStackTraces().keySet()) {
      var nanos = thread.getName().equals(THREAD) ? threads.getThreadCpuTime(thread.getId()) : -1;
      total = nanos < 0 ? total : Math.max(total, 0) + nanos;
    }
    return total < 0 ? -1 : total / 1_000_000;
  }
}
