package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Shortens the versions that early agents sent whole, as agents do today: {@code 2.4.1-custom} is
 * {@code 2.4.1}, and a commit has twelve letters. What is cut off may name a company or a person.
 */
final class EarlierVersions {

  private static final int LETTERS_OF_A_COMMIT = 12;
  private static final int LONGEST = 64;

  private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{13,40}");

  /** No blank, no colon, no slash and no @: with one, a text is something else. */
  private static final Pattern VERSION = Pattern.compile("v?[0-9]+\\.[\\w.+~-]*");

  private EarlierVersions() {}

  /** The longest beginning that fits, if the text is a version. */
  static Optional<String> shorten(String text, Predicate<String> fits) {
    if (COMMIT.matcher(text).matches()) {
      return Optional.of(text.substring(0, LETTERS_OF_A_COMMIT)).filter(fits);
    }
    if (VERSION.matcher(text).matches()) {
      for (var end = Math.min(text.length() - 1, LONGEST); end > 0; end--) {
        if ("-+_.~".indexOf(text.charAt(end)) >= 0 && fits.test(text.substring(0, end))) {
          return Optional.of(text.substring(0, end));
        }
      }
    }
    return Optional.empty();
  }
}
