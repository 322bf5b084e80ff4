package dev.usagetelemetry.model;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the version that a text begins with. Numbers and known suffixes stay, and the rest is cut,
 * since it may name a company or a person: {@code 1.2.3-SNAPSHOT-johndoe} becomes {@code
 * 1.2.3-SNAPSHOT}, and {@code 1.2.3 (built by alice)} becomes {@code 1.2.3}. A snapshot must not
 * thereby pass for the release, so {@code 1.2.3-nightly.7} becomes {@code 1.2.3-SNAPSHOT}.
 */
public final class VersionText {

  /**
   * The suffix that marks a version as no official release, such as a development or a
   * distributor's build. A version with it is never matched against advisories.
   */
  public static final String BUILD = "+build";

  /** The most characters of a word in which a version is looked for. */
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

  private static final String SNAPSHOT = "-SNAPSHOT";
  private static final Pattern UNRELEASED = Pattern.compile("(?i)(snapshot|nightly)(?!=false)");

  /** Matches a version and the first word of its remark. Later words may be about other things. */
  private static final Pattern VERSION_AND_LABEL = Pattern.compile("\\s*\\S*\\W*\\S*");

  private VersionText() {}

  /**
   * Returns the version, build tag or commit id that a text begins with; empty if there is none. If
   * a remark follows, only a dotted version that cannot be an IP address is accepted.
   */
  public static Optional<String> find(String text) {
    return beginningOf(text).map(kept -> withMarkOfSnapshot(kept, text));
  }

  /** Adds {@code -SNAPSHOT} to the beginning of a text if only the rest shows a snapshot. */
  private static String withMarkOfSnapshot(String kept, String text) {
    var numbers = DOTTED.matcher(kept);
    var labeled = VERSION_AND_LABEL.matcher(text);
    if (!(labeled.lookingAt() && UNRELEASED.matcher(labeled.group()).find())
        || UNRELEASED.matcher(kept).find()
        || kept.contains(BUILD)
        || !numbers.lookingAt()) {
      return kept;
    }
    // A version has a limited number of suffixes, and this one matters most.
    return (StringShape.VERSION.fits(kept + SNAPSHOT) ? kept : numbers.group()) + SNAPSHOT;
  }

  /** Returns the same as {@link #find}, but without the mark of a snapshot that was cut off. */
  public static Optional<String> beginningOf(String text) {
    var stripped = text.strip();
    var remark = REMARK.matcher(stripped);
    if (!remark.find()) {
      return inWord(stripped);
    }
    // More text follows the first word, so accept only a dotted version that cannot be an IP
    // address: a sentence may begin with a plain number, and a table row with an address.
    return inWord(stripped.substring(0, remark.start())).filter(VersionText::isCertain);
  }

  /**
   * Returns the version after a product's name, as in {@code Apache Tomcat/10.1.48}. Empty unless
   * the text begins with the name, followed by a dotted version that cannot be an IP address.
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

  /**
   * Returns an example of a version, for the refusal of this text. For a plain number, such as a
   * date, it is that number with {@code .0}.
   */
  public static String exampleFor(String refused) {
    return refused.matches("[0-9]{1,9}") ? refused + ".0" : "2.4.1";
  }

  /** Returns whether a text begins like an IPv4 address, such as {@code 10.0.0.7-1}. */
  public static boolean beginsWithAddress(String text) {
    return ADDRESS.matcher(text.strip()).lookingAt();
  }
}
