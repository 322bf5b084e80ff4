package dev.usagetelemetry.entry;

/**
 * Cleans up setting values as people type them: {@code docker run --env-file} keeps the quotes of
 * {@code "true"}, Notepad adds a byte order mark, and lines from Windows end in a carriage return.
 *
 * <p>Of this package, the rest of the agent can use only this class and {@link AwakeAgent}.
 */
public final class Typed {

  private static final String DOUBLE_QUOTES = "\"\u201c\u201d\u201e\u00ab\u00bb";
  private static final String SINGLE_QUOTES = "'`\u2018\u2019\u201a\u2039\u203a";

  /** Invisible characters: no-break space, zero-width space, byte order mark. */
  private static final String INVISIBLE = "\u00a0\u200b\ufeff";

  private Typed() {}

  public static boolean saysYes(String value) {
    String word = word(value);
    return word.equalsIgnoreCase("true")
        || word.equals("1")
        || word.equalsIgnoreCase("yes")
        || word.equalsIgnoreCase("on");
  }

  /**
   * Returns whether a value is false, 0, no or off, ignoring case and surrounding blanks and
   * quotes. An empty value does not count as a no, since somebody has set the variable.
   */
  public static boolean saysNo(String value) {
    String word = word(value);
    return word.equalsIgnoreCase("false")
        || word.equals("0")
        || word.equalsIgnoreCase("no")
        || word.equalsIgnoreCase("off");
  }

  /** Strips all blanks and quotes, paired or not, from both ends of a value. */
  public static String word(String value) {
    return bare(value, true);
  }

  /** Strips blanks and pairs of quotes around a text. {@code Rock 'n'} keeps its quotes. */
  public static String text(String value) {
    String text = bare(value, false);
    return isQuoted(text) ? text(text.substring(1, text.length() - 1)) : text;
  }

  private static String bare(String value, boolean withoutQuotes) {
    int from = 0;
    int to = value.length();
    while (from < to && isAround(value.charAt(from), withoutQuotes)) {
      from++;
    }
    while (to > from && isAround(value.charAt(to - 1), withoutQuotes)) {
      to--;
    }
    return value.substring(from, to);
  }

  private static boolean isAround(char c, boolean withoutQuotes) {
    return c <= ' '
        || c == 0x7f
        || Character.isWhitespace(c)
        || INVISIBLE.indexOf(c) >= 0
        || (withoutQuotes && (DOUBLE_QUOTES.indexOf(c) >= 0 || SINGLE_QUOTES.indexOf(c) >= 0));
  }

  private static boolean isQuoted(String text) {
    return isQuoted(text, DOUBLE_QUOTES) || isQuoted(text, SINGLE_QUOTES);
  }

  /**
   * Returns whether the text is enclosed in one pair of quotes. {@code "A" and "B"} is not, since
   * its first quote closes early.
   */
  private static boolean isQuoted(String text, String quotes) {
    int last = text.length() - 1;
    if (last < 1 || quotes.indexOf(text.charAt(0)) < 0 || quotes.indexOf(text.charAt(last)) < 0) {
      return false;
    }
    for (int i = 1; i < last; i++) {
      boolean isApostrophe =
          Character.isLetterOrDigit(text.charAt(i - 1))
              && Character.isLetterOrDigit(text.charAt(i + 1));
      if (quotes.indexOf(text.charAt(i)) >= 0 && !isApostrophe) {
        return isQuoted(text.substring(1, last), quotes);
      }
    }
    return true;
  }
}
