package dev.usagetelemetry.attach;

import dev.usagetelemetry.wiring.AllLoadedClasses;
import dev.usagetelemetry.wiring.TelemetryStatus;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Measures the agent's cost in classes, processor time and bytes sent, for the command {@code
 * explain}.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class Cost {

  private static final String THREAD = "usage-telemetry";

  private Cost() {}

  /**
   * Adds the agent's cost to the answer: its loaded classes including libraries, the CPU
   * milliseconds of its permanent thread, and the bytes of the messages that the endpoint accepted.
   */
  static void addTo(
      JsonGenerator answer, Instrumentation instrumentation, @Nullable TelemetryStatus status) {
    var ours = Cost.class.getClassLoader();
    var classes =
        Stream.of(new AllLoadedClasses(instrumentation).loaded())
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
   * Returns the CPU milliseconds of the agent's thread, or -1 if it does not run or the JVM cannot
   * measure it. Adds up all threads of that name, since one that writes log lines has it too.
   */
  private static long ofOurThread() {
    ThreadMXBean threads;
    try {
      threads = ManagementFactory.getThreadMXBean();
    } catch (LinkageError noManagement) {
      // A trimmed runtime may lack the module java.management.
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
