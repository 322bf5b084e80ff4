package dev.usagetelemetry.model;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the version that a text begins with. The known parts of a version stay: numbers, {@code
 * SNAPSHOT}, {@code RC1}, a build number, a commit. The rest may name a company or a person and is
 * cut: {@code 1.2.3-SNAPSHOT-johndoe} is {@code 1.2.3-SNAPSHOT}, {@code 1.2.3-acme-internal} is
 * {@code 1.2.3}, and so is {@code 1.2.3 (built by alice)}.
 */
public final class VersionText {

  /**
   * Follows the numbers of a version that is not the release with these numbers. It names nobody,
   * and every collector takes such a version for one without a place.
   */
  public static final String BUILD = "+build";

  /** A longer text is not a version, whatever it begins with. */
  private static final int LONGEST = 200;

  private static final String MORE = "(?=[-+_]|\\.[A-Za-z]|$)";

  private static final Pattern BEGINNING =
      Pattern.compile(
          "(%s%s(?:%s%s){0,4})%s"
              .formatted(
                  StringShape.NUMBERS, MORE, StringShape.QUALIFIER, MORE, "(?:[-+_.][^\\s:/@]*)?"));

  private static final Pattern ADDRESS = Pattern.compile("v?[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

  /** Where a remark begins. After a comma, a digit may be the next item of a list. */
  private static final Pattern REMARK = Pattern.compile("[\\s\\h(\\[]|[,;](?![0-9])");

  private static final Pattern DOTTED = Pattern.compile(StringShape.NUMBERS);

  private VersionText() {}

  /** The version, build tag or commit id; empty if the text does not begin with one. */
  public static Optional<String> find(String text) {
    var stripped = text.strip();
    var remark = REMARK.matcher(stripped);
    if (!remark.find()) {
      return inWord(stripped);
    }
    // Sentences begin with plain numbers too, and the lines of a table with addresses.
    return inWord(stripped.substring(0, remark.start())).filter(VersionText::isCertain);
  }

  /**
   * The version after a product's name, as in {@code Apache Tomcat/10.1.48}. Nobody has said that
   * the whole text is a version, so it cannot be a plain number or an address.
   */
  public static Optional<String> after(String name, String text) {
    var stripped = text.strip();
    return stripped.startsWith(name)
        ? find(stripped.substring(name.length())).filter(VersionText::isCertain)
        : Optional.empty();
  }

  private static boolean isCertain(String version) {
    return DOTTED.matcher(version).lookingAt() && !beginsWithAddress(version);
  }

  /** As {@link #find}, for a text without a remark. */
  public static Optional<String> inWord(String text) {
    if (text.length() > LONGEST) {
      return Optional.empty();
    } else if (StringShape.VERSION.fits(text)) {
      return Optional.of(text);
    }
    var beginning = BEGINNING.matcher(text);
    if (!beginning.matches() || mayBeAddress(beginning.group(1))) {
      return Optional.empty();
    }
    return Optional.of(beginning.group(1)).filter(StringShape.VERSION::fits);
  }

  /**
   * Whether a version could also be an IPv4 address. If a profile says that four numbers are a
   * version, they are one. In a manifest that no profile describes, they do not count as one.
   */
  public static boolean mayBeAddress(String version) {
    return ADDRESS.matcher(version).matches();
  }

  /** The same for a text that may go on, such as {@code 10.0.0.7-1}. */
  public static boolean beginsWithAddress(String text) {
    return ADDRESS.matcher(text.strip()).lookingAt();
  }
}
