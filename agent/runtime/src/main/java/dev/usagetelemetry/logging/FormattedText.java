package dev.usagetelemetry.logging;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Finds a text in what a layout makes of it. There are too many ways for a layout to cut, replace
 * or omit a text to read them from its pattern, so the agent lets the layout format the text and
 * looks at the result. HBase's stock pattern keeps the last 1,000 characters.
 */
final class FormattedText {

  /** What layouts put in place of a line end, and of a character that their charset lacks. */
  private static final String SUBSTITUTES = "|_<?";

  private FormattedText() {}

  /** For bytes in any charset that writes ASCII as ASCII, with or without zeros between. */
  static Reach holds(byte @Nullable [] formatted, String text) {
    return formatted == null
        ? Reach.NOBODY
        : holds(new String(formatted, StandardCharsets.ISO_8859_1), text);
  }

  /** Whether all of the text is there, as it is or escaped for JSON or XML. */
  static Reach holds(String formatted, String text) {
    var wanted = visible(text);
    return visible(formatted).contains(wanted)
            || visible(Escapes.withoutBackslashes(formatted)).contains(wanted)
            || visible(Escapes.withoutEntities(formatted)).contains(wanted)
        ? Reach.UNHINDERED
        : Reach.UNKNOWN;
  }

  /** Layouts indent and join lines as they like. */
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
