package dev.usagetelemetry.file;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Opens a file of any size, with the checks of {@link NamedFile}. */
public final class StreamedFile {

  private StreamedFile() {}

  /**
   * Opens a regular file for reading.
   *
   * @throws UnusableFile for anything else, such as a pipe, which could block forever
   */
  public static InputStream open(File file) throws IOException {
    var start = NamedFile.firstBytes(file, 1);
    return start.length == 0 ? new ByteArrayInputStream(start) : new FileInputStream(file);
  }
}
