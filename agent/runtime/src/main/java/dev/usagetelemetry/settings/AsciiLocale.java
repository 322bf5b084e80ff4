package dev.usagetelemetry.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.IOException;
import java.text.Normalizer;
import java.util.List;

/**
 * Mends a name in a service without a locale, as in most images. Its JVM decodes each byte of a
 * variable or an option that is not ASCII as {@code U+FFFD}, and prints such letters as "?".
 */
final class AsciiLocale {

  /** A constant, so that testing for it does not load this class. */
  static final char UNDECODED = '\uFFFD';

  private AsciiLocale() {}

  /** The text as it was typed, but without accents; unchanged if Linux does not have its bytes. */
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
