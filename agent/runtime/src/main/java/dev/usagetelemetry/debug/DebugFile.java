package dev.usagetelemetry.debug;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.UnusableFile;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The log of the errors that the agent hides from the host application, for bug reports. It has
 * stack traces but no exception messages, which may hold names, paths and addresses.
 *
 * <p>Writing stops at 1 MiB, so that the disk does not fill. The file is opened for each entry, so
 * that it can be moved. A file with other content is left alone.
 */
public final class DebugFile {

  private static final int MAX_FILE_BYTES = 1024 * 1024;

  private static final int MAX_CAUSES = 8;

  /**
   * The first line shows that a file is the agent's debug log, and not a file that somebody has
   * named by mistake.
   */
  private static final byte[] FIRST_LINE =
      "Errors that the usage telemetry agent has hidden from its host.\n"
          .getBytes(StandardCharsets.UTF_8);

  private static final long UNKNOWN = -1;

  private final File file;
  private long lengthAfterWriting = UNKNOWN;

  private DebugFile(File file) {
    this.file = file;
  }

  /**
   * Returns the debug log in this file, which need not exist yet.
   *
   * @throws UnusableFile if its folder does not exist, if it holds something else, or if the host
   *     application uses it, for example as a standard stream
   */
  public static DebugFile in(File file) throws UnusableFile {
    if (Presence.of(file.getAbsoluteFile()) != Presence.NOT_THERE) {
      if (OpenFiles.isStandardStream(file)) {
        throw new UnusableFile("is a standard stream of the server");
      } else if (OpenFiles.isInUse(file)) {
        throw new UnusableFile("is in use by the server");
      } else if (!isEmptyOrOurs(file)) {
        throw new UnusableFile("is not a debug log");
      }
    } else if (!file.getAbsoluteFile().getParentFile().isDirectory()) {
      throw new UnusableFile("is in a folder that does not exist");
    }
    return new DebugFile(file);
  }

  void note(String where, Throwable failure) {
    try {
      write(entry(where, failure));
    } catch (Throwable exhausted) {
      // A failure to write the debug file cannot be reported anywhere.
    }
  }

  private synchronized void write(String entry) throws IOException {
    // If the file has changed since the last entry, check again that it is the agent's: the server
    // may have started a log there.
    if (!file.exists()
        || file.length() == lengthAfterWriting
        || (file.length() < MAX_FILE_BYTES && !OpenFiles.isInUse(file) && isEmptyOrOurs(file))) {
      var isEmpty = file.length() == 0;
      try (var out = new FileOutputStream(file, true)) {
        if (isEmpty) {
          out.write(FIRST_LINE);
        }
        out.write(entry.getBytes(StandardCharsets.UTF_8));
      }
      lengthAfterWriting = file.length() < MAX_FILE_BYTES ? file.length() : UNKNOWN;
    }
  }

  private static boolean isEmptyOrOurs(File file) throws UnusableFile {
    var begin = NamedFile.firstBytes(file, FIRST_LINE.length);
    return begin.length == 0 || Arrays.equals(begin, FIRST_LINE);
  }

  private static String entry(String where, Throwable failure) {
    var entry = new StringBuilder();
    entry.append(Instant.now().truncatedTo(ChronoUnit.MILLIS)).append(' ').append(where);
    entry.append(" [").append(Thread.currentThread().getName()).append("]\n");
    @Nullable Throwable cause = failure;
    for (var depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      entry.append(depth == 0 ? "" : "caused by ").append(cause.getClass().getName()).append('\n');
      for (var frame : cause.getStackTrace()) {
        entry.append("    at ").append(frame).append('\n');
      }
      cause = cause.getCause();
    }
    return entry.toString();
  }
}
