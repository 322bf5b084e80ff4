package dev.usagetelemetry.report;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * Tells how many processors and how much memory the process may use. No source knows every limit,
 * so the smallest answer counts, and a source that fails has no say.
 */
final class Limits {

  /** With 0 or -1, the JVM counts by itself. */
  private static final String STATED_COUNT = "-XX:ActiveProcessorCount=0*[1-9].*";

  private Limits() {}

  /** Knows one limit, or answers {@link Oshi#NO_LIMIT} or a number below 1. */
  interface Source {
    long read() throws IOException;
  }

  /** Whole processors; 0 if it is unknown. */
  static long processors(ControlGroups groups) {
    var allowed = smallest(Oshi::allowedProcessors);
    var counted = Runtime.getRuntime().availableProcessors();
    // Java 8, and others before 11.0.17 and 17.0.5, take a group's weight for a limit. It is none:
    // Kubernetes sets it from a request, and it matters only while all processors are busy.
    var ofTheJvm = counted < allowed && groups.haveAWeight() && !isCountStated() ? 0 : counted;
    return smallest(() -> allowed, Oshi::groupProcessors, groups::processorsAbove, () -> ofTheJvm);
  }

  /** Bytes; 0 if it is unknown. The JVM's answer is the only one on other systems than Linux. */
  static long memory(ControlGroups groups) {
    return smallest(
        Oshi::machineMemory,
        Oshi::groupMemory,
        groups::memoryAbove,
        () ->
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  /** The smallest limit that a source knows; 0 if none does. */
  static long smallest(Source... sources) {
    var smallest = Oshi.NO_LIMIT;
    for (var source : sources) {
      try {
        var limit = source.read();
        smallest = limit > 0 ? Math.min(smallest, limit) : smallest;
      } catch (IOException | RuntimeException | LinkageError | InternalError unknown) {
        // Some JDKs throw on control groups that they do not expect, and OSHI without /proc.
      }
    }
    return smallest == Oshi.NO_LIMIT ? 0 : smallest;
  }

  /** Whether the operator has told the JVM how many processors to use. */
  private static boolean isCountStated() {
    try {
      return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(option -> option.matches(STATED_COUNT));
    } catch (RuntimeException | LinkageError noManagement) {
      return false;
    }
  }
}
