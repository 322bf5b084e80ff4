package dev.usagetelemetry.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.IOException;
import java.text.Normalizer;
import java.util.List;

/**
 * Repairs a non-ASCII setting in a process without a locale, as in most container images. Its JVM
 * decodes each non-ASCII byte of a variable or an option as {@code U+FFFD}, and prints such letters
 * as "?".
 */
final class AsciiLocale {

  /** A compile-time constant, so that testing for this character does not load this class. */
  static final char UNDECODED = '\uFFFD';

  private AsciiLocale() {}

  /**
   * Repairs a setting whose non-ASCII letters the JVM could not decode, by reading its raw bytes
   * from {@code /proc}, and removes its accents. Returns it unchanged if the bytes are not found.
   */
  static String readable(String garbled) {
    for (var table : List.of("/proc/self/environ", "/proc/self/cmdline")) {
      try {
        var bytes = SystemFile.text(new File(table));
        var at = bytes.replaceAll("[^\\x00-\\x7f]", String.valueOf(UNDECODED)).indexOf(garbled);
        if (at >= 0) {
          var typed =
              new String(bytes.substring(at, at + garbled.length()).getBytes(ISO_8859_1), UTF_8);
          return Normalizer.normalize(typed, Normalizer.Form.NFD)
              .replaceAll("(?<=[A-Za-z])\\p{M}+", "")
              .replace("\u00df", "ss");
        }
      } catch (IOException notLinux) {
        return garbled;
      }
    }
    return garbled;
  }
}
