package dev.usagetelemetry.logging;

import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Whether anybody can read what goes to a descriptor of this process. Only Linux names the file
 * behind it; elsewhere, {@link NullDevice} has to rule out the worst case.
 */
final class Descriptors {

  /** {@code /dev/null}, {@code zero} and {@code full}: major 1 with minor 3, 5 and 7, on Linux. */
  private static final long[] NOWHERE = {0x103L, 0x105L, 0x107L};

  /** {@code O_WRONLY | O_RDWR} and {@code O_CLOEXEC} of Linux. */
  private static final int WRITABLE = 03;

  private static final int CLOSED_BY_EXEC = 02000000;

  private Descriptors() {}

  /** For {@link FileDescriptor#out} or {@link FileDescriptor#err}. */
  static Reach ofStandardStream(FileDescriptor descriptor) {
    if (!OpenFiles.isSupported()) {
      return NullDevice.isRuledOut(descriptor) ? Reach.CONSOLE : Reach.CONSOLE_OR_NULL_DEVICE;
    }
    return hasReader(descriptor == FileDescriptor.out ? 1 : 2) ? Reach.CONSOLE : Reach.NOBODY;
  }

  /** For a file that the host has opened. */
  static Reach ofFile(FileDescriptor descriptor, int number) {
    if (!OpenFiles.isSupported()) {
      return NullDevice.isRuledOut(descriptor) ? Reach.LOG : Reach.UNKNOWN;
    }
    var file = OpenFiles.descriptor(number);
    return isNowhere(file) ? Reach.NOBODY : ofReadableFile(file);
  }

  /** For a log file, which may be the console under another name, such as {@code /dev/stdout}. */
  static Reach ofReadableFile(File file) {
    // A framework hides a write that has failed on a full disk.
    if (file.isFile() && file.getFreeSpace() == 0 && file.getTotalSpace() > 0) {
      return Reach.UNKNOWN;
    }
    return isTargetOf(1, file) || isTargetOf(2, file) ? Reach.CONSOLE : Reach.LOG;
  }

  /** Whether a standard stream writes to this file, pipe or terminal. False without Linux. */
  private static boolean isTargetOf(int standardStream, File file) {
    try {
      return Files.isSameFile(OpenFiles.descriptor(standardStream).toPath(), file.toPath())
          && hasReader(standardStream);
    } catch (IOException closedOrNotListed) {
      return false;
    }
  }

  /**
   * For a standard stream on Linux, which must have been open before the JVM started. If it was
   * closed, the JVM gives its number to the next file that it opens: the JDK's classes, opened for
   * reading, or a garbage collector log, which {@code exec} closes and so cannot be inherited.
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
   * Whether a descriptor leads to a deleted file or to a device that keeps nothing. Detects devices
   * by number, since a container may name them differently.
   */
  private static boolean isNowhere(File link) {
    try {
      // Linux marks the old name of a deleted file.
      if (Files.readSymbolicLink(link.toPath()).toString().endsWith(" (deleted)")) {
        return true;
      } else if (!link.isFile()
          && Files.getAttribute(link.toPath(), "unix:rdev") instanceof Number device) {
        for (var nowhere : NOWHERE) {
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
