package dev.usagetelemetry.logging;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a text survives a log layout. There are too many ways for a layout to cut, replace
 * or omit a text to read them from its pattern, so the agent lets the layout format the text and
 * searches the result. HBase's stock pattern, for example, keeps only the last 1,000 characters.
 */
final class FormattedText {

  /**
   * The characters that layouts put in place of a line end, or of a character that their charset
   * lacks. The comparison ignores them.
   */
  private static final String SUBSTITUTES = "|_<?";

  private FormattedText() {}

  /**
   * Returns {@code UNHINDERED} if a log layout's output bytes contain the whole text, {@code
   * NOBODY} if they are null, else {@code UNKNOWN}. Works for any charset that writes ASCII as
   * ASCII, with or without zero bytes between.
   */
  static Reach holds(byte @Nullable [] formatted, String text) {
    return formatted == null
        ? Reach.NOBODY
        : holds(new String(formatted, StandardCharsets.ISO_8859_1), text);
  }

  /**
   * Returns {@code UNHINDERED} if a log layout's output contains the whole text, plain or escaped
   * for JSON or XML; else {@code UNKNOWN}.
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
   * Keeps only the visible ASCII characters of a text, without those that layouts use as
   * substitutes, since layouts indent and join lines as they like.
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
