package dev.usagetelemetry.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;

/**
 * The files that this process has open, which only Linux lists.
 *
 * <p>A setting can name a file of the host application by mistake. Even reading it would harm a
 * database: when a process closes any descriptor of a file, Linux releases all its locks on that
 * file.
 */
public final class OpenFiles {

  private static final File DESCRIPTORS = new File("/proc/self/fd");

  private static final int STANDARD_STREAMS = 3;

  /** Linux's open flags {@code O_WRONLY | O_RDWR}. */
  private static final int WRITABLE = 03;

  private OpenFiles() {}

  public static File descriptor(int number) {
    return new File(DESCRIPTORS, Integer.toString(number));
  }

  public static boolean isSupported() {
    return DESCRIPTORS.isDirectory();
  }

  /**
   * Returns whether this process has a file open for writing, or has locked it. True if the list of
   * open files cannot be read, and false on systems that have no such list.
   *
   * <p>A broker has thousands of open files, so call this only for a file that may be the host
   * application's.
   */
  public static boolean isInUse(File file) {
    if (!isSupported()) {
      return false;
    }
    try {
      var path = file.getCanonicalPath();
      var numbers = DESCRIPTORS.list();
      for (var number : numbers == null ? new String[0] : numbers) {
        if (leadsTo(path, number) && isWrittenOrLocked(number)) {
          return true;
        }
      }
      return numbers == null;
    } catch (IOException unknown) {
      return true;
    }
  }

  /**
   * Returns whether a path leads to this process's standard input, output or error, also through a
   * link such as {@code /dev/stdout}; only Linux shows that. The agent must not write to such a
   * file, since scripts read it, and it is empty at first, so its content does not show whose it
   * is.
   */
  public static boolean isStandardStream(File file) {
    try {
      var path = file.getCanonicalPath();
      for (var number = 0; isSupported() && number < STANDARD_STREAMS; number++) {
        if (path.equals(descriptor(number).getCanonicalPath())) {
          return true;
        }
      }
      return false;
    } catch (IOException unknown) {
      // The path cannot be resolved, so assume that it is a standard stream of the host
      // application.
      return true;
    }
  }

  private static boolean leadsTo(String path, String number) {
    try {
      return Files.readSymbolicLink(Paths.get(DESCRIPTORS.getPath(), number))
          .toString()
          .equals(path);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }

  private static boolean isWrittenOrLocked(String number) {
    var table = "self/fdinfo/".concat(number);
    try {
      return (Integer.parseInt(SystemFile.value(table, "flags"), 8) & WRITABLE) != 0
          || !SystemFile.value(table, "lock").isEmpty();
    } catch (IOException closedOrNotLocked) {
      return false;
    }
  }
}
