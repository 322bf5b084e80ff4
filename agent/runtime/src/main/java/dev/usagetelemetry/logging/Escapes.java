package dev.usagetelemetry.logging;

/** Undoes the escaping that a JSON or XML log layout applies to a text. */
final class Escapes {

  private static final String[][] ENTITIES = {
    {"&quot;", "\""}, {"&apos;", "'"}, {"&lt;", "<"}, {"&gt;", ">"}, {"&#x2F;", "/"}, {"&amp;", "&"}
  };

  private static final int UNICODE_DIGITS = 4;

  private Escapes() {}

  static String withoutBackslashes(String text) {
    var plain = new StringBuilder(text.length());
    var i = 0;
    while (i < text.length()) {
      var each = text.charAt(i++);
      if (each == '\\' && i < text.length()) {
        each = text.charAt(i++);
        if (each == 'u' && isHexadecimal(text, i)) {
          each = (char) Integer.parseInt(text.substring(i, i + UNICODE_DIGITS), 16);
          i += UNICODE_DIGITS;
        } else if (each == 'n' || each == 'r' || each == 't') {
          each = ' ';
        }
      }
      plain.append(each);
    }
    return plain.toString();
  }

  private static boolean isHexadecimal(String text, int from) {
    for (var i = from; i < from + UNICODE_DIGITS; i++) {
      if (i >= text.length() || Character.digit(text.charAt(i), 16) < 0) {
        return false;
      }
    }
    return true;
  }

  static String withoutEntities(String text) {
    var plain = text;
    for (var entity : ENTITIES) {
      plain = plain.replace(entity[0], entity[1]);
    }
    return plain;
  }
}
