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
 * decodes each non-ASCII byte as {@code U+FFFD}, and prints such letters as "?".
 */
final class AsciiLocale {

  /** A compile-time constant, so that testing for this character does not load this class. */
  static final char UNDECODED = '\uFFFD';

  private AsciiLocale() {}

  /**
   * Rereads a setting that the JVM could not decode from {@code /proc} as UTF-8, and removes the
   * accents from Latin letters. Returns it unchanged if it is not found there.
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
