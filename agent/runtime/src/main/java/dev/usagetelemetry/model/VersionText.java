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
   * The suffix for a version that differs from the official release with the same numbers, such as
   * a development or a distributor's build. It names nobody, and no collector orders such a version
   * among the releases.
   */
  public static final String BUILD = "+build";

  /** A longer text is not a version, whatever it begins with. */
  private static final int MAX_LENGTH = 200;

  private static final String MORE = "(?=[-+_]|\\.[A-Za-z]|$)";

  private static final Pattern BEGINNING =
      Pattern.compile(
          "(%s%s(?:%s%s){0,4})%s"
              .formatted(
                  StringShape.NUMBERS, MORE, StringShape.QUALIFIER, MORE, "(?:[-+_.][^\\s:/@]*)?"));

  private static final Pattern ADDRESS = Pattern.compile("v?[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

  /**
   * Matches where a remark after a version begins. A comma before a digit starts no remark, since
   * the digit may be the next item of a list.
   */
  private static final Pattern REMARK = Pattern.compile("[\\s\\h(\\[]|[,;](?![0-9])");

  private static final Pattern DOTTED = Pattern.compile(StringShape.NUMBERS);

  private VersionText() {}

  /** Returns the version, build tag or commit id; empty if the text does not begin with one. */
  public static Optional<String> find(String text) {
    var stripped = text.strip();
    var remark = REMARK.matcher(stripped);
    if (!remark.find()) {
      return inWord(stripped);
    }
    // If more text follows the first word, accept only a dotted version that is no IP address:
    // sentences also begin with plain numbers, and the lines of a table with addresses.
    return inWord(stripped.substring(0, remark.start())).filter(VersionText::isCertain);
  }

  /**
   * Finds the version after a product's name, as in {@code Apache Tomcat/10.1.48}. The profile does
   * not vouch that the text is a version, so a plain number or a possible IP address is rejected.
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

  /**
   * Returns the version with which a single word begins, without any unknown suffix; empty if it
   * has none.
   */
  public static Optional<String> inWord(String text) {
    if (text.length() > MAX_LENGTH) {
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
   * Returns whether a version could also be an IPv4 address: four numbers of up to three digits
   * each.
   */
  public static boolean mayBeAddress(String version) {
    return ADDRESS.matcher(version).matches();
  }

  /** Returns whether a text begins like an IPv4 address, such as {@code 10.0.0.7-1}. */
  public static boolean beginsWithAddress(String text) {
    return ADDRESS.matcher(text.strip()).lookingAt();
  }
}
