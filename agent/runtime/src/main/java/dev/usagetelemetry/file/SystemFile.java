package dev.usagetelemetry.file;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads files of the operating system and of the JDK, not files that a setting names. They are
 * small, and those in {@code /proc} do not report their length.
 */
public final class SystemFile {

  private SystemFile() {}

  public static String text(File file) throws IOException {
    try (var in = new FileInputStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  /**
   * Returns the stripped value of a line {@code name: value} in a file below {@code /proc}.
   *
   * @throws IOException if there is no such file or line
   */
  public static String value(String table, String name) throws IOException {
    // No streams or lambdas, because this runs while the server starts
    // (contributing/decisions/0012).
    var text = "\n".concat(text(new File("/proc", table)));
    var line = "\n".concat(name).concat(":");
    var begin = text.indexOf(line) + line.length();
    var end = text.indexOf('\n', begin);
    if (begin < line.length() || end < 0) {
      throw new IOException("no ".concat(name));
    }
    return text.substring(begin, end).strip();
  }
}
