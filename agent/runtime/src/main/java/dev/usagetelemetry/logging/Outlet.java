package dev.usagetelemetry.logging;

import dev.usagetelemetry.file.OpenFiles;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, without writing, where a stream of the host leads. A host can replace {@code
 * System.err}, and an appender keeps the stream that it was created with. So this class follows
 * what each stream wraps, down to a descriptor of the process. For the JDK's own streams and
 * handlers, their packages must be open to the agent.
 */
final class Outlet {

  /** Appenders that no person reads, of Logback, Log4j 1 and Log4j 2. */
  private static final List<String> SILENT =
      List.of(
          "NOPAppender",
          "NullAppender",
          "CountingNoOpAppender",
          "ListAppender",
          "CyclicBufferAppender");

  /** More wrappers than this mean a cycle. */
  private static final int DEEPEST = 10;

  private Outlet() {}

  /**
   * Where an appender writes that does not pass texts on to others.
   *
   * @param text all of which it should write
   */
  static Reach ofAppender(Object appender, Object text) throws ReflectiveOperationException {
    for (var silent : SILENT) {
      if (Reflected.isA(appender, silent)) {
        return Reach.NOBODY;
      }
    }
    if (TextLimit.cuts(appender, text)) {
      return Reach.UNKNOWN;
    } else if (Reflected.isA(appender, ".ConsoleAppender")) {
      // One of Log4j 2 may keep the stream that it began with.
      var kept =
          Reflected.has(appender, "getManager", 0) ? Reflected.call(appender, "getManager") : null;
      var reach = kept == null ? Reach.UNKNOWN : of(kept);
      return reach == Reach.UNKNOWN
          ? ofConsole(String.valueOf(Reflected.call(appender, "getTarget")))
          : reach;
    }
    for (var file : List.of("getFile", "getFileName")) {
      if (Reflected.has(appender, file, 0)) {
        return ofFile(Reflected.call(appender, file));
      }
    }
    return Reach.LOG;
  }

  /**
   * Where a console appender writes.
   *
   * @param target as the appender names it: ends with OUT, with ERR, or with neither
   */
  static Reach ofConsole(String target) throws ReflectiveOperationException {
    var word = target.toUpperCase(Locale.ROOT);
    if (word.endsWith("ERR")) {
      return of(System.err);
    }
    return word.endsWith("OUT") ? of(System.out) : worse(of(System.out), of(System.err));
  }

  private static Reach worse(Reach one, Reach other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  /** Where a file appender writes; null if it does not say. */
  static Reach ofFile(@Nullable Object name) {
    return name != null && StandardError.isNowhere(new File(name.toString()))
        ? Reach.NOBODY
        : Reach.LOG;
  }

  /** Where a stream leads, or a handler that holds one. */
  static Reach of(Object holder) throws ReflectiveOperationException {
    return of(holder, DEEPEST);
  }

  private static Reach of(@Nullable Object holder, int depth) throws ReflectiveOperationException {
    // A closed stream wraps nothing any more. A PrintStream remembers a failed write, such as to a
    // pipe without a reader.
    if (holder == null || (holder instanceof PrintStream stream && stream.checkError())) {
      return Reach.NOBODY;
    }
    return holder instanceof FileOutputStream file ? ofDescriptor(file) : ofWrapped(holder, depth);
  }

  /** A stream that wraps no other, such as a host's own that logs each line, is not understood. */
  private static Reach ofWrapped(Object holder, int depth) throws ReflectiveOperationException {
    @Nullable Reach best = null;
    for (Class<?> type = holder.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (depth > 0
            && OutputStream.class.isAssignableFrom(field.getType())
            && !Modifier.isStatic(field.getModifiers())
            && field.trySetAccessible()) {
          var reach = of(field.get(holder), depth - 1);
          best = best == null ? reach : best.or(reach);
        }
      }
    }
    return best == null ? Reach.UNKNOWN : best;
  }

  private static Reach ofDescriptor(FileOutputStream file) throws ReflectiveOperationException {
    try {
      var descriptor = file.getFD();
      if (descriptor == FileDescriptor.out || descriptor == FileDescriptor.err) {
        return StandardError.hasReader(descriptor == FileDescriptor.out ? 1 : 2)
            ? Reach.CONSOLE
            : Reach.NOBODY;
      }
      return descriptor.valid()
          ? ofFile(OpenFiles.descriptor((int) Reflected.field(descriptor, "fd")))
          : Reach.NOBODY;
    } catch (IOException closed) {
      return Reach.NOBODY;
    }
  }
}
