package dev.usagetelemetry.file;

import java.io.File;
import java.nio.file.Files;

/**
 * Reads a file while another process may be deleting a hard link to it. On Windows, either of the
 * two can fail if the file is opened with {@code java.io}. Use this class only after the server has
 * started, since it needs the default file system.
 */
public final class SharedFile {

  private SharedFile() {}

  /** Reads the whole file, with the checks and encodings of {@link NamedFile#text(File, int)}. */
  public static String text(File file, int maxBytes) throws UnusableFile {
    return NamedFile.text(file, maxBytes, () -> Files.newInputStream(file.toPath()));
  }
}
