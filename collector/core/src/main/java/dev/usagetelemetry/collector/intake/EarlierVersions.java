package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Shortens the full version strings that early agents sent, as current agents do themselves: {@code
 * 2.4.1-custom} becomes {@code 2.4.1}, and a commit hash keeps twelve characters. The removed part
 * could identify a company or a person.
 */
final class EarlierVersions {

  private static final int COMMIT_LENGTH = 12;
  private static final int MAX_LENGTH = 64;

  private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{13,40}");

  /**
   * Matches a version with any suffix. Text with a space, a colon, a slash or an at sign is not a
   * version.
   */
  private static final Pattern VERSION = Pattern.compile("v?[0-9]+\\.[\\w.+~-]*");

  private EarlierVersions() {}

  /**
   * Shortens a long commit hash to twelve characters, or a version to the longest prefix before a
   * separator that {@code fits} accepts. Returns empty for other text, or if no result fits.
   */
  static Optional<String> shorten(String text, Predicate<String> fits) {
    if (COMMIT.matcher(text).matches()) {
      return Optional.of(text.substring(0, COMMIT_LENGTH)).filter(fits);
    }
    if (VERSION.matcher(text).matches()) {
      for (var end = Math.min(text.length() - 1, MAX_LENGTH); end > 0; end--) {
        if ("-+_.~".indexOf(text.charAt(end)) >= 0 && fits.test(text.substring(0, end))) {
          return Optional.of(text.substring(0, end));
        }
      }
    }
    return Optional.empty();
  }
}
