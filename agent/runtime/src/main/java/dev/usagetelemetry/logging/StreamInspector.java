package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, without writing, where a stream of the host application leads, by following the
 * streams that it wraps down to a file descriptor. The host can replace {@code System.err}, while
 * an appender keeps its original stream. The JDK's packages for streams and handlers must be open
 * to the agent.
 */
final class StreamInspector {

  /** Streams that write to whatever {@code System.out} is at that moment. */
  private static final List<String> SYSTEM_OUT =
      List.of("logback.core.joran.spi.ConsoleTarget$1", ".ConsoleAppender$SystemOutStream");

  private static final List<String> SYSTEM_ERR =
      List.of("logback.core.joran.spi.ConsoleTarget$2", ".ConsoleAppender$SystemErrStream");

  /** A deeper chain of wrapped streams is taken for a cycle. */
  private static final int MAX_DEPTH = 12;

  private StreamInspector() {}

  static Reach ofSystemOut() throws ReflectiveOperationException {
    return of(System.out);
  }

  /**
   * Returns whether and where a person can read what is written to a stream, or to the stream of a
   * handler or an appender.
   */
  static Reach of(Object holder) throws ReflectiveOperationException {
    return of(holder, MAX_DEPTH);
  }

  /** Like {@link #of(Object)}, but {@code UNKNOWN} at best if a buffer may still hold the text. */
  static Reach of(Object holder, boolean isFlushed) throws ReflectiveOperationException {
    return of(holder).and(isFlushed ? Reach.UNHINDERED : Reach.UNKNOWN);
  }

  private static Reach of(@Nullable Object holder, int depth) throws ReflectiveOperationException {
    // A wrapper that was closed has set its inner stream to null.
    if (holder == null) {
      return Reach.NOBODY;
    } else if (depth == 0 || !KnownCode.writesAsItsFramework(holder)) {
      return Reach.UNKNOWN;
    } else if (hasFailed(holder)) {
      return Reach.NOBODY;
    } else if (KnownCode.isOneOf(holder, SYSTEM_OUT)) {
      return of(System.out, depth - 1);
    } else if (KnownCode.isOneOf(holder, SYSTEM_ERR)) {
      return of(System.err, depth - 1);
    } else if (holder instanceof OutputStreamWriter) {
      // The writer's encoder is inaccessible, but the writer uses its stream as its lock object.
      return of(Reflected.field(holder, "lock"), depth - 1);
    }
    try {
      if (holder instanceof FileOutputStream file) {
        return ofDescriptor(file.getFD());
      }
      return holder instanceof RandomAccessFile file
          ? ofDescriptor(file.getFD())
          : ofWrapped(holder, depth);
    } catch (IOException closed) {
      return Reach.NOBODY;
    }
  }

  /** Returns whether a PrintStream or a PrintWriter has recorded a failed write. */
  private static boolean hasFailed(Object stream) {
    return (stream instanceof PrintStream bytes && bytes.checkError())
        || (stream instanceof PrintWriter characters && characters.checkError());
  }

  /**
   * Returns whether a person can read the output of any stream or writer in an object's fields.
   * Unknown for a stream that wraps no other, such as a buffer in memory.
   */
  private static Reach ofWrapped(Object holder, int depth) throws ReflectiveOperationException {
    var wrapped = fieldValues(holder, List.of(OutputStream.class, RandomAccessFile.class));
    // Follow the writer fields only if no stream field is set. A writer beside a stream writes to
    // that stream, but a stream field may be unused, as in a PrintWriter around another writer.
    var hasStream = false;
    for (var stream : wrapped) {
      hasStream |= stream != null;
    }
    if (!hasStream) {
      wrapped.addAll(fieldValues(holder, List.of(Writer.class)));
    }
    var best = wrapped.isEmpty() ? Reach.UNKNOWN : Reach.NOBODY;
    for (var each : wrapped) {
      best = best.or(of(each, depth - 1));
    }
    return best;
  }

  private static List<@Nullable Object> fieldValues(Object holder, List<Class<?>> kinds)
      throws ReflectiveOperationException {
    var values = new ArrayList<@Nullable Object>();
    for (Class<?> type = holder.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        for (var kind : kinds) {
          if (kind.isAssignableFrom(field.getType())
              && !Modifier.isStatic(field.getModifiers())
              && field.trySetAccessible()) {
            values.add(field.get(holder));
          }
        }
      }
    }
    return values;
  }

  private static Reach ofDescriptor(FileDescriptor descriptor) throws ReflectiveOperationException {
    if (descriptor == FileDescriptor.out || descriptor == FileDescriptor.err) {
      return Descriptors.ofStandardStream(descriptor);
    }
    return descriptor.valid()
        ? Descriptors.ofFile(descriptor, (int) Reflected.field(descriptor, "fd"))
        : Reach.NOBODY;
  }
}
