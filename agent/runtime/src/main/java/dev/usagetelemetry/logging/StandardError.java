package dev.usagetelemetry.logging;

import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Set;

/**
 * Writes to the standard error of the process, even if the server redirects {@code System.err}.
 * Never uses standard output, which scripts parse.
 *
 * <p>Uses the file descriptor and not a {@code PrintStream}, which swallows errors: on a full disk,
 * a closed descriptor or a pipe without a reader, the text counts as not written. So does text for
 * the null device, and for a deleted file.
 */
public final class StandardError implements Output {

  private static final int DESCRIPTOR = 2;

  /** {@code /dev/null} and {@code /dev/zero}, as Linux packs major 1 with minor 3 and 5. */
  private static final Set<Long> NOWHERE = Set.of(0x103L, 0x105L);

  /** {@code O_WRONLY | O_RDWR} and {@code O_CLOEXEC} of Linux. */
  private static final int WRITABLE = 03;

  private static final int CLOSED_BY_EXEC = 02000000;

  /** Standard error of this process. */
  public StandardError() {}

  @Override
  public Reach write(String text) {
    return hasReader(DESCRIPTOR) && written(text + System.lineSeparator())
        ? Reach.CONSOLE
        : Reach.NOBODY;
  }

  private static boolean written(String line) {
    // Do not close it: the descriptor belongs to the process.
    @SuppressWarnings("resource")
    var stream = new FileOutputStream(FileDescriptor.err);
    try {
      stream.write(line.getBytes(StandardCharsets.UTF_8));
      return true;
    } catch (IOException notTaken) {
      return false;
    }
  }

  /**
   * Whether anybody can read what goes to a descriptor of this process. Only Linux names the file
   * behind it; elsewhere the result of the write has to be enough.
   *
   * @param descriptor 1 for standard output, 2 for standard error
   */
  static boolean hasReader(int descriptor) {
    if (!OpenFiles.isSupported()) {
      return true;
    }
    var link = OpenFiles.descriptor(descriptor);
    try {
      // Linux marks the old name of a deleted file.
      return !Files.readSymbolicLink(link.toPath()).toString().endsWith(" (deleted)")
          && isInherited(descriptor)
          && !isNowhere(link);
    } catch (IOException | NumberFormatException unknown) {
      return false;
    }
  }

  /**
   * Whether the descriptor was open before the JVM started. If it was closed, the JVM gives its
   * number to the next file that it opens: the JDK's classes, opened for reading, or a garbage
   * collector log, which {@code exec} closes and so cannot be inherited.
   */
  private static boolean isInherited(int descriptor) throws IOException {
    var flags = Integer.parseInt(SystemFile.value("self/fdinfo/" + descriptor, "flags"), 8);
    return (flags & WRITABLE) != 0 && (flags & CLOSED_BY_EXEC) == 0;
  }

  /**
   * Whether a path leads to the null or zero device. Detects them by number, since a container may
   * name them differently.
   */
  static boolean isNowhere(File file) {
    try {
      return !file.isFile()
          && OpenFiles.isSupported()
          && Files.getAttribute(file.toPath(), "unix:rdev") instanceof Number number
          && NOWHERE.contains(number.longValue());
    } catch (IOException notThere) {
      return false;
    }
  }
}
