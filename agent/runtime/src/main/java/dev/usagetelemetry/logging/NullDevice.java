package dev.usagetelemetry.logging;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Rules out the null device on systems that do not name the file behind a descriptor, such as
 * Windows and macOS. The agent opens the null device itself and asks both descriptors the same two
 * questions: whether they can seek, and how long they are. One that answers differently is
 * something else. This relies on no system's particular answers.
 *
 * <p>It uses no channel, since an interrupt would close the host's descriptor.
 */
final class NullDevice {

  private static final String NAME = File.separatorChar == '\\' ? "NUL" : "/dev/null";

  private record Answers(boolean canSeek, OptionalLong length) {}

  private NullDevice() {}

  /** False also for an empty file, and on some systems for a terminal or a pipe. */
  static boolean isRuledOut(FileDescriptor descriptor) {
    try (var device = new FileOutputStream(NAME)) {
      return !answers(descriptor).equals(answers(device.getFD()));
    } catch (IOException noDevice) {
      return false;
    }
  }

  private static Answers answers(FileDescriptor descriptor) {
    // Do not close it: the descriptor belongs to the host.
    @SuppressWarnings("resource")
    var stream = new FileInputStream(descriptor);
    return new Answers(canSeek(stream), length(stream));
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

  /** The public methods would move the position, or read. */
  private static long call(FileInputStream stream, String name)
      throws ReflectiveOperationException {
    var method = FileInputStream.class.getDeclaredMethod(name);
    if (!method.trySetAccessible()) {
      throw new IllegalAccessException(name);
    }
    return (long) method.invoke(stream);
  }
}
