package dev.usagetelemetry.java8;

import com.sun.management.OperatingSystemMXBean;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Java 8 backports of newer methods for JVM information, durations and atomic access. */
public final class JvmBackports {

  private JvmBackports() {}

  @Backport(of = Runtime.class)
  public static final class OfRuntime {
    private OfRuntime() {}

    public static Integer version() {
      var specification = System.getProperty("java.specification.version");
      return specification.equals("1.8") ? 8 : Integer.parseInt(specification);
    }
  }

  @Backport(of = Runtime.Version.class, as = Integer.class)
  public static final class OfVersion {
    private OfVersion() {}

    public static int feature(Integer version) {
      return version;
    }
  }

  @Backport(of = OperatingSystemMXBean.class)
  public static final class OfOperatingSystemMXBean {
    private OfOperatingSystemMXBean() {}

    @SuppressWarnings("deprecation") // Java 14 only renamed the method.
    public static long getTotalMemorySize(OperatingSystemMXBean system) {
      return system.getTotalPhysicalMemorySize();
    }
  }

  @Backport(of = Duration.class)
  public static final class OfDuration {
    private OfDuration() {}

    @SuppressWarnings(
        "JavaDurationGetSecondsToToSeconds") // Cannot call toSeconds: this is its backport.
    public static long toSeconds(Duration duration) {
      return duration.getSeconds();
    }
  }

  /**
   * Backports {@link VarHandle} only for the elements of an array, as Jackson's buffers need it.
   */
  @Backport(of = VarHandle.class, as = Object.class)
  public static final class OfVarHandle {
    private OfVarHandle() {}

    public static @Nullable Object getVolatile(Object handle, Object[] array, int index) {
      synchronized (array) {
        return array[index];
      }
    }

    public static @Nullable Object getAndSet(
        Object handle, Object[] array, int index, Object value) {
      synchronized (array) {
        var before = array[index];
        array[index] = value;
        return before;
      }
    }

    @SuppressWarnings("ReferenceEquality") // A VarHandle compares by identity.
    public static boolean compareAndSet(
        Object handle, Object[] array, int index, Object expected, Object value) {
      synchronized (array) {
        var isExpected = array[index] == expected;
        if (isExpected) {
          array[index] = value;
        }
        return isExpected;
      }
    }
  }
}
