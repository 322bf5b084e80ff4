package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Optional;

/**
 * Checks that a descriptor is not the null device, on systems such as Windows and macOS that do not
 * name the file behind it. It opens the null device itself, and compares the two descriptors.
 *
 * <p>On macOS, it compares their device numbers. Apple's kernel answers {@code stat} on {@code
 * /dev/fd/N} with the attributes of the open file, pipe or terminal ({@code fdesc_attr} in XNU's
 * {@code bsd/miscfs/devfs/devfs_fdesc_support.c}), and the JDK passes {@code st_rdev} on as {@code
 * unix:rdev} (OpenJDK's {@code sun.nio.fs.UnixFileAttributeViews}).
 *
 * <p>Elsewhere, it compares whether they can seek, and their lengths. That would not do on macOS,
 * where a terminal can seek and has the length 0, like the null device.
 */
final class NullDevice {

  private static final String NAME = File.separatorChar == '\\' ? "NUL" : "/dev/null";

  private NullDevice() {}

  /**
   * Returns true if the descriptor is certainly not the null device. On a system without device
   * numbers, an empty file yields false, and a console or a pipe may.
   */
  static boolean isRuledOut(FileDescriptor descriptor) {
    // The JDK finds the position of an appending descriptor in another way, so compare with both.
    try (var writing = new FileOutputStream(NAME);
        var appending = new FileOutputStream(NAME, true)) {
      var device = deviceNumber(descriptor);
      var nullDevice = deviceNumber(NAME);
      // On some systems, /dev/fd has devices of its own, whose numbers say nothing about the files.
      if (device.isPresent() && deviceNumber(writing.getFD()).equals(nullDevice)) {
        return !device.equals(nullDevice) && !device.equals(deviceNumber("/dev/zero"));
      }
      var probe = DescriptorProbe.of(descriptor);
      return !probe.equals(DescriptorProbe.of(writing.getFD()))
          && !probe.equals(DescriptorProbe.of(appending.getFD()));
    } catch (IOException unknown) {
      return false;
    }
  }

  private static Optional<Object> deviceNumber(FileDescriptor descriptor) {
    try {
      return deviceNumber("/dev/fd/" + Reflected.field(descriptor, "fd"));
    } catch (ReflectiveOperationException inaccessible) {
      return Optional.empty();
    }
  }

  private static Optional<Object> deviceNumber(String path) {
    try {
      return Optional.ofNullable(Files.getAttribute(Paths.get(path), "unix:rdev"));
    } catch (IOException | UnsupportedOperationException none) {
      return Optional.empty();
    }
  }
}
