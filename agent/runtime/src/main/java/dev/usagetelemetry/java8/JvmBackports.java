package dev.usagetelemetry.java8;

import com.sun.management.OperatingSystemMXBean;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the JVM tells about itself, time, and atomic access. */
public final class JvmBackports {

  private JvmBackports() {}

  /** For {@link Runtime}. */
  @Backport(of = Runtime.class)
  public static final class OfRuntime {
    private OfRuntime() {}

    public static Integer version() {
      var specification = System.getProperty("java.specification.version");
      return specification.equals("1.8") ? 8 : Integer.parseInt(specification);
    }
  }

  /** For {@link Runtime.Version}. */
  @Backport(of = Runtime.Version.class, as = Integer.class)
  public static final class OfVersion {
    private OfVersion() {}

    public static int feature(Integer version) {
      return version;
    }
  }

  /** For {@link OperatingSystemMXBean}. */
  @Backport(of = OperatingSystemMXBean.class)
  public static final class OfOperatingSystemMXBean {
    private OfOperatingSystemMXBean() {}

    @SuppressWarnings("deprecation") // since Java 14, for its name
    public static long getTotalMemorySize(OperatingSystemMXBean system) {
      return system.getTotalPhysicalMemorySize();
    }
  }

  /** For {@link StackWalker}. */
  @Backport(of = StackWalker.class, as = Object.class)
  public static final class OfStackWalker {
    private OfStackWalker() {}

    public static Object getInstance() {
      return OfStackWalker.class;
    }

    public static Object walk(Object walker, Function<Stream<StackTraceElement>, Object> reader) {
      return reader.apply(Arrays.stream(new Throwable().getStackTrace()).skip(1));
    }
  }

  /** For {@link StackWalker.StackFrame}. */
  @Backport(of = StackWalker.StackFrame.class, as = StackTraceElement.class)
  public static final class OfStackFrame {
    private OfStackFrame() {}

    public static String getClassName(StackTraceElement frame) {
      return frame.getClassName();
    }
  }

  /** For {@link MethodType}. */
  @Backport(of = MethodType.class)
  public static final class OfMethodType {
    private OfMethodType() {}

    public static String descriptorString(MethodType type) {
      return type.toMethodDescriptorString();
    }
  }

  /** For {@link Duration}. */
  @Backport(of = Duration.class)
  public static final class OfDuration {
    private OfDuration() {}

    @SuppressWarnings("JavaDurationGetSecondsToToSeconds") // This is toSeconds.
    public static long toSeconds(Duration duration) {
      return duration.getSeconds();
    }
  }

  /** For {@link VarHandle}. */
  @Backport(of = VarHandle.class, as = Object.class)
  public static final class OfVarHandle {
    private OfVarHandle() {}

    /** Only for the elements of an array, as Jackson's buffers need it. */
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

    @SuppressWarnings("ReferenceEquality") // as a handle compares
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
