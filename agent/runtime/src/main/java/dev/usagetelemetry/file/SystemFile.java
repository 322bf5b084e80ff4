package dev.usagetelemetry.file;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads files of the system and of the JDK, not those that a setting names. They are small, and
 * those in {@code /proc} do not tell their length.
 */
public final class SystemFile {

  private SystemFile() {}

  /** The whole file. */
  public static String text(File file) throws IOException {
    try (var in = new FileInputStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  /**
   * One value of a table in {@code /proc}, which has a line {@code name: value} for each fact.
   *
   * @return without surrounding blanks
   * @throws IOException if there is no such table, or no such line in it
   */
  public static String value(String table, String name) throws IOException {
    // No streams or lambdas, because this runs during a start (decision 0012).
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
