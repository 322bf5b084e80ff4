package dev.usagetelemetry.logging;

import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Finds out whether anybody can read what is written to a file descriptor of this process. Only
 * Linux names the file behind it; elsewhere, {@link NullDevice} is used.
 */
final class Descriptors {

  /**
   * The Linux device numbers of {@code /dev/null}, {@code /dev/zero} and {@code /dev/full}: major 1
   * with minor 3, 5 and 7.
   */
  private static final long[] DISCARDING_DEVICES = {0x103L, 0x105L, 0x107L};

  /** Linux's open flags {@code O_WRONLY | O_RDWR}. */
  private static final int WRITABLE = 03;

  private static final int CLOSED_BY_EXEC = 02000000;

  private Descriptors() {}

  /**
   * Returns whether anybody can read standard output or standard error: {@code CONSOLE} if so, even
   * if the stream is redirected to a file, and {@code NOBODY} if not. Outside Linux, it returns
   * {@code CONSOLE_OR_NULL_DEVICE} unless the null device can be ruled out.
   */
  static Reach ofStandardStream(FileDescriptor descriptor) {
    if (!OpenFiles.isSupported()) {
      return NullDevice.isRuledOut(descriptor) ? Reach.CONSOLE : Reach.CONSOLE_OR_NULL_DEVICE;
    }
    return hasReader(descriptor == FileDescriptor.out ? 1 : 2) ? Reach.CONSOLE : Reach.NOBODY;
  }

  /**
   * Returns whether and where a person can read what is written to an open log file. On Linux, a
   * deleted file or a null device yields {@code NOBODY}.
   */
  static Reach ofFile(FileDescriptor descriptor, int number) {
    if (!OpenFiles.isSupported()) {
      return NullDevice.isRuledOut(descriptor) ? Reach.LOG : Reach.UNKNOWN;
    }
    var file = OpenFiles.descriptor(number);
    return isNowhere(file) ? Reach.NOBODY : ofReadableFile(file);
  }

  /**
   * Classifies a log file: {@code UNKNOWN} if it cannot grow, else {@code CONSOLE} if standard
   * output or standard error leads to the same file, else {@code LOG}.
   */
  static Reach ofReadableFile(File file) {
    // The text may be lost then, since logging frameworks hide failed writes.
    if (file.isFile()
        && ((file.getFreeSpace() == 0 && file.getTotalSpace() > 0) || isAtSizeLimit(file))) {
      return Reach.UNKNOWN;
    }
    return isTargetOf(1, file) || isTargetOf(2, file) ? Reach.CONSOLE : Reach.LOG;
  }

  /** Returns whether a file has the size that {@code ulimit -f} allows on Linux. */
  private static boolean isAtSizeLimit(File file) {
    try {
      var limits = SystemFile.text(new File("/proc/self/limits"));
      var name = "Max file size";
      var soft = limits.substring(limits.indexOf(name) + name.length()).strip().split(" ", 2)[0];
      return !soft.equals("unlimited") && file.length() >= Long.parseLong(soft);
    } catch (IOException | RuntimeException noLimit) {
      return false;
    }
  }

  /**
   * Returns whether a standard stream writes to this file, pipe or terminal. Always false on
   * systems other than Linux.
   */
  private static boolean isTargetOf(int standardStream, File file) {
    try {
      return Files.isSameFile(OpenFiles.descriptor(standardStream).toPath(), file.toPath())
          && hasReader(standardStream);
    } catch (IOException closedOrNotListed) {
      return false;
    }
  }

  /**
   * Returns whether somebody can read a standard stream on Linux: it is writable, was inherited,
   * and leads neither to a deleted file nor to a device such as {@code /dev/null}. The flags reveal
   * a stream that was closed at the start and whose number the JVM has reused, for the JDK's
   * classes (read-only) or a garbage collector log (close-on-exec).
   */
  static boolean hasReader(int number) {
    try {
      var flags = Integer.parseInt(SystemFile.value("self/fdinfo/" + number, "flags"), 8);
      return (flags & WRITABLE) != 0
          && (flags & CLOSED_BY_EXEC) == 0
          && !isNowhere(OpenFiles.descriptor(number));
    } catch (IOException | NumberFormatException unknown) {
      return false;
    }
  }

  /**
   * Returns whether a descriptor leads to a deleted file or to a device that keeps nothing; also
   * true if that cannot be found out. Detects devices by number, since a container may name them
   * differently.
   */
  private static boolean isNowhere(File link) {
    try {
      // Linux appends " (deleted)" to the link's target if the file was deleted.
      if (Files.readSymbolicLink(link.toPath()).toString().endsWith(" (deleted)")) {
        return true;
      } else if (!link.isFile()
          && Files.getAttribute(link.toPath(), "unix:rdev") instanceof Number device) {
        for (var nowhere : DISCARDING_DEVICES) {
          if (device.longValue() == nowhere) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException unknown) {
      return true;
    }
  }
}
