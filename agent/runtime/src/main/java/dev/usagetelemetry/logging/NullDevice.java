package dev.usagetelemetry.logging;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Checks that a descriptor is not the null device, on systems such as Windows and macOS that do not
 * name the file behind it. Compares whether both can seek, and their lengths.
 *
 * <p>Uses no channel, since an interrupt would close the host application's descriptor.
 */
final class NullDevice {

  private static final String NAME = File.separatorChar == '\\' ? "NUL" : "/dev/null";

  private record Probe(boolean canSeek, OptionalLong length) {}

  private NullDevice() {}

  /**
   * Returns true if the descriptor is certainly not the null device. An empty file, and on some
   * systems a terminal or a pipe, yields false.
   */
  static boolean isRuledOut(FileDescriptor descriptor) {
    try (var device = new FileOutputStream(NAME)) {
      return !probe(descriptor).equals(probe(device.getFD()));
    } catch (IOException noDevice) {
      return false;
    }
  }

  private static Probe probe(FileDescriptor descriptor) {
    // Do not close the stream: the descriptor belongs to the host application.
    @SuppressWarnings("resource")
    var stream = new FileInputStream(descriptor);
    return new Probe(canSeek(stream), length(stream));
  }

  private static boolean canSeek(FileInputStream stream) {
    try {
      return call(stream, "position0") >= 0;
    } catch (ReflectiveOperationException cannot) {
      return false;
    }
  }

  private static OptionalLong length(FileInputStream stream) {
    try {
      return OptionalLong.of(call(stream, "length0"));
    } catch (ReflectiveOperationException hasNone) {
      return OptionalLong.empty();
    }
  }

  /**
   * Calls a private native method of the stream, since the public methods would move the position
   * or read.
   */
  private static long call(FileInputStream stream, String name)
      throws ReflectiveOperationException {
    var method = FileInputStream.class.getDeclaredMethod(name);
    if (!method.trySetAccessible()) {
      throw new IllegalAccessException(name);
    }
    return (long) method.invoke(stream);
  }
}
