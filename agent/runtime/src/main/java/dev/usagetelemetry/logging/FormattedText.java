package dev.usagetelemetry.logging;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a text survives a log layout, by formatting it and searching the result. A pattern
 * has too many ways to cut a text to analyze it: HBase's, for example, keeps only the last 1,000
 * characters.
 */
final class FormattedText {

  /**
   * The characters that layouts put in place of a line end, or of a character that their charset
   * lacks. The comparison ignores them.
   */
  private static final String SUBSTITUTES = "|_<?";

  private FormattedText() {}

  /**
   * Returns {@code UNHINDERED} if a log layout's output contains the whole text, {@code NOBODY} if
   * it is null, else {@code UNKNOWN}. The charset must write ASCII as ASCII, with or without zero
   * bytes between.
   */
  static Reach holds(byte @Nullable [] formatted, String text) {
    return formatted == null
        ? Reach.NOBODY
        : holds(new String(formatted, StandardCharsets.ISO_8859_1), text);
  }

  /**
   * Returns {@code UNHINDERED} if a log layout's output contains the whole text, plain or escaped
   * for JSON or XML; else {@code UNKNOWN}. White space and non-ASCII characters are ignored.
   */
  static Reach holds(String formatted, String text) {
    var wanted = visible(text);
    return visible(formatted).contains(wanted)
            || visible(Escapes.withoutBackslashes(formatted)).contains(wanted)
            || visible(Escapes.withoutEntities(formatted)).contains(wanted)
        ? Reach.UNHINDERED
        : Reach.UNKNOWN;
  }

  /**
   * Keeps only the visible ASCII characters other than the {@link #SUBSTITUTES}, since layouts
   * indent and join lines as they like.
   */
  private static String visible(String text) {
    var kept = new StringBuilder(text.length());
    for (var i = 0; i < text.length(); i++) {
      var each = text.charAt(i);
      if (each > ' ' && each <= '~' && SUBSTITUTES.indexOf(each) < 0) {
        kept.append(each);
      }
    }
    return kept.toString();
  }
}
