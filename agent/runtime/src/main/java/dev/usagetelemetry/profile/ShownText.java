package dev.usagetelemetry.profile;

import org.jspecify.annotations.Nullable;

/**
 * Checks that a text is safe to show: one line, without control characters. ESC moves the cursor, a
 * line feed forges a log line, and U+202E reverses the text that follows.
 */
public final class ShownText {

  /**
   * The most characters of a text from a setting or a profile that is shown to people, so that they
   * can read it at a glance.
   */
  public static final int MAX_LENGTH = 200;

  private ShownText() {}

  /**
   * Returns why a text cannot be shown, such as "contains a control character"; null if it can be
   * shown.
   */
  public static @Nullable String fault(String text) {
    return text.length() > MAX_LENGTH
        ? "is longer than " + MAX_LENGTH + " characters"
        : unprintable(text);
  }

  static String shortened(String text) {
    if (text.length() <= MAX_LENGTH) {
      return text;
    }
    var end =
        Character.isHighSurrogate(text.charAt(MAX_LENGTH - 2)) ? MAX_LENGTH - 2 : MAX_LENGTH - 1;
    return text.substring(0, end) + "…";
  }

  static @Nullable String unprintable(String text) {
    for (var i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      if (!isPrintable(text.codePointAt(i))) {
        return "contains a control character";
      }
    }
    return null;
  }

  public static boolean isPrintable(String text) {
    return unprintable(text) == null;
  }

  /** Replaces each character that cannot be shown with a question mark, to quote a refused text. */
  public static String printable(String text) {
    if (unprintable(text) == null) {
      return text;
    }
    var shown = new StringBuilder();
    for (var i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      var character = text.codePointAt(i);
      shown.appendCodePoint(isPrintable(character) ? character : '?');
    }
    return shown.toString();
  }

  private static boolean isPrintable(int character) {
    return switch (Character.getType(character)) {
      // Allow the zero-width joiner and non-joiner: names in Sinhala, Persian and Hindi need them,
      // and so do many emoji.
      case Character.FORMAT -> character == 0x200c || character == 0x200d;
      case Character.CONTROL,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }
}
