package dev.usagetelemetry.model;

import java.util.regex.Pattern;

/**
 * The only formats that a string in a message can have, which keeps names, addresses, paths and
 * free text out of messages.
 */
public enum StringShape {
  KEY("[a-z][A-Za-z0-9]{0,39}"),

  /** A word from a profile's list, such as {@code Leader}. */
  TOKEN("[A-Z][A-Za-z0-9]{0,39}"),

  /** The format of an id that {@code Pseudonyms} has generated: a UUID in lower case. */
  UUID("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"),

  /** The format that {@code TimeSpan} writes: {@code 00:01:11.0115732}, {@code 1.01:00:10}. */
  TIME_SPAN("(?:[1-9][0-9]{0,7}\\.)?(?:[01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](?:\\.[0-9]{7})?"),

  /**
   * A dotted version, a build tag, a release number or a commit id: {@code 10.1.0-M5}, {@code
   * oss-v23.6.0-91-g2091bb932}, {@code 483} (Trino), {@code 2091bb932}. Its words are from a closed
   * list.
   */
  VERSION(
      "(?=.{1,64}$)(?:"
          + StringShape.NUMBERS
          + "(?:"
          + StringShape.QUALIFIER
          + "){0,4}|"
          + StringShape.RELEASE
          + "|"
          + StringShape.COMMIT
          + ")");

  /**
   * The pattern of a version's two to six dotted numbers, which may follow an edition such as
   * {@code oss-}.
   */
  public static final String NUMBERS =
      "(?:(?:oss|ce|ee|release)-)?v?[0-9]{1,9}(?:\\.[0-9]{1,9}){1,5}";

  /**
   * The pattern of a suffix after a version's numbers: a maturity such as {@code .Final} or {@code
   * -rc.1}, a build number or a commit.
   */
  public static final String QUALIFIER =
      "(?:[-.+_](?:"
          + "(?:SNAPSHOT|RELEASE|Release|FINAL|Final|GA|ALPHA|Alpha|alpha|BETA|Beta|beta|RC|rc|CR"
          + "|M|SP|SR|EA|ea|pre|preview|dev|build|b|jre|jdk|ccs|ce|ee|LTS|redhat)"
          + "(?:[-.]?[0-9]{1,9})?"
          + "|v20[0-9]{6}|cl[0-9]{8,18}|g[0-9a-f]{7,12}|g[0-9a-f]{40})"
          + "|[-+_][0-9]{1,9})";

  private static final String RELEASE = "[1-9][0-9]{2,3}";

  /**
   * The pattern of a hexadecimal commit id. It must contain a letter, since a plain number may be
   * anything. Kafka's ids have 16 characters.
   */
  private static final String COMMIT =
      "(?=[0-9]*[a-f])(?:[0-9a-f]{7,12}|[0-9a-f]{16}|[0-9a-f]{40})";

  private final Pattern pattern;

  StringShape(String regex) {
    pattern = Pattern.compile(regex);
  }

  /** Returns the regular expression, in a form that JSON Schema accepts. */
  public String regex() {
    return pattern.pattern();
  }

  public boolean fits(String text) {
    return pattern.matcher(text).matches();
  }

  /**
   * Returns whether a text has the format of any value in a message, which excludes {@link #KEY}.
   */
  public static boolean fitsAnyValue(String text) {
    return TOKEN.fits(text) || UUID.fits(text) || TIME_SPAN.fits(text) || VERSION.fits(text);
  }

  /**
   * Returns the text if it has this format.
   *
   * @throws IllegalArgumentException if not; its message does not quote the text, which may be
   *     private
   */
  public String require(String text) {
    if (!fits(text)) {
      throw new IllegalArgumentException("Not shaped like a " + name());
    }
    return text;
  }
}
