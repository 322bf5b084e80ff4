package dev.usagetelemetry.machine;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * Finds how many processors and how much memory the process may use. No source knows every limit,
 * so the smallest value counts, and a source that fails is ignored.
 */
public final class Limits {

  /**
   * Matches the JVM option that sets a processor count. With 0 or -1, the JVM detects the count
   * itself.
   */
  private static final String STATED_COUNT = "-XX:ActiveProcessorCount=0*[1-9].*";

  private Limits() {}

  /**
   * Reads one limit. {@link Oshi#NO_LIMIT} or a number below 1 means that the source knows no
   * limit.
   */
  interface Source {
    long read() throws IOException;
  }

  /** Returns how many whole processors the process may use; 0 if that is unknown. */
  public static long processors(ControlGroups groups) {
    var allowed = smallest(Oshi::allowedProcessors);
    var counted = Runtime.getRuntime().availableProcessors();
    // Ignore the JVM's processor count (0) if it may come from a control group's CPU weight, which
    // JDKs before 11.0.17 and 17.0.5, including Java 8, take for a limit. Kubernetes sets a weight
    // from a request, and it matters only while all processors are busy.
    var ofTheJvm = counted < allowed && groups.haveAWeight() && !isCountStated() ? 0 : counted;
    return smallest(() -> allowed, Oshi::groupProcessors, groups::processorsAbove, () -> ofTheJvm);
  }

  /**
   * Returns how many bytes of memory the process may use; 0 if that is unknown. Outside Linux, the
   * JVM is the only source.
   */
  public static long memory(ControlGroups groups) {
    return smallest(
        Oshi::machineMemory,
        Oshi::groupMemory,
        groups::memoryAbove,
        () ->
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  /** Returns the smallest limit that a source knows; 0 if none does. */
  static long smallest(Source... sources) {
    var smallest = Oshi.NO_LIMIT;
    for (var source : sources) {
      try {
        var limit = source.read();
        smallest = limit > 0 ? Math.min(smallest, limit) : smallest;
      } catch (IOException | RuntimeException | LinkageError | InternalError unknown) {
        // Skip this source. Some JDKs throw on control groups that they do not expect, and OSHI
        // throws without /proc.
      }
    }
    return smallest == Oshi.NO_LIMIT ? 0 : smallest;
  }

  private static boolean isCountStated() {
    try {
      return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(option -> option.matches(STATED_COUNT));
    } catch (RuntimeException | LinkageError noManagement) {
      return false;
    }
  }
}
