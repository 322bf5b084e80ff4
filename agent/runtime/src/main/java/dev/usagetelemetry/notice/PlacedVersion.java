package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A version whose place among a product's releases is certain, in Maven's order. A commit has no
 * such place, and a distributor's build may have fixes that its number does not show. The collector
 * has the same rule (docs/decisions/0033).
 */
public final class PlacedVersion {

  private static final int MOST_NUMBERS = 6;

  private static final Pattern SHAPE =
      Pattern.compile(
          "(?i)(?:(?:oss|ce|ee|release)-)?v?(\\d{1,9}(?:\\.\\d{1,9}){0,5})"
              + "(?:[-.]?(alpha|beta|milestone|m|rc|cr|snapshot|sp)(?:[-.]?(\\d{1,9}))?"
              + "|[-.](?:final|release|ga|v20\\d{6}))?(?:\\+\\d{1,9})?");

  /** In their order; the empty one is the release itself. */
  private static final List<String> QUALIFIERS =
      List.of("alpha", "beta", "m", "rc", "snapshot", "", "sp");

  private final String text;
  private final int length;

  /** The numbers, filled up with zeros, then the qualifier and its number. */
  private final int[] parts = new int[MOST_NUMBERS + 2];

  private PlacedVersion(String text, String[] numbers, String qualifier, int ofQualifier) {
    this.text = text;
    this.length = numbers.length;
    for (var at = 0; at < numbers.length; at++) {
      parts[at] = Integer.parseInt(numbers[at]);
    }
    parts[MOST_NUMBERS] = QUALIFIERS.indexOf(qualifier);
    parts[MOST_NUMBERS + 1] = ofQualifier;
  }

  /** Empty if it cannot be placed. */
  public static Optional<PlacedVersion> of(String text) {
    var shape = SHAPE.matcher(text);
    if (!shape.matches()) {
      return Optional.empty();
    }
    var word = shape.group(2) == null ? "" : shape.group(2).toLowerCase(Locale.ROOT);
    return Optional.of(
        new PlacedVersion(
            text,
            shape.group(1).split("\\.", -1),
            word.replace("milestone", "m").replace("cr", "rc"),
            shape.group(3) == null ? 0 : Integer.parseInt(shape.group(3))));
  }

  /** Neither of {@code 10.1.30} and {@code 10.1.30.0} is before the other. */
  boolean isBefore(PlacedVersion other) {
    var at = firstDifference(other);
    return at < parts.length && parts[at] < other.parts[at];
  }

  /** Whether it begins with the numbers of a line, such as {@code 10.1}. */
  boolean isIn(PlacedVersion line) {
    return firstDifference(line) >= line.length;
  }

  /** How many numbers it was written with. */
  int length() {
    return length;
  }

  private int firstDifference(PlacedVersion other) {
    var at = 0;
    while (at < parts.length && parts[at] == other.parts[at]) {
      at++;
    }
    return at;
  }

  /** As it was written. */
  @Override
  public String toString() {
    return text;
  }
}
