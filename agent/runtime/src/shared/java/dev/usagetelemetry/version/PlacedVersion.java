package dev.usagetelemetry.version;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A version that can be ordered with certainty among a product's releases, in Maven's order. That
 * excludes a commit id and a distributor's build, which may have fixes that its number does not
 * show (contributing/decisions/0032).
 */
public final class PlacedVersion implements Comparable<PlacedVersion> {

  private static final int MOST_NUMBERS = 6;
  private static final int USUAL_NUMBERS = 3;

  private static final Pattern SHAPE =
      Pattern.compile(
          "(?i)(?:(?:oss|ce|ee|release)-)?v?(\\d{1,9}(?:\\.\\d{1,9}){0,5})"
              + "(?:[-.]?(alpha|beta|milestone|m|rc|cr|snapshot|sp)(?:[-.]?(\\d{1,9}))?"
              + "|[-.](?:final|release|ga|v20\\d{6}))?(?:\\+\\d{1,9})?");

  /** The version qualifiers in ascending order. The empty qualifier is the release itself. */
  private static final List<String> QUALIFIERS =
      List.of("alpha", "beta", "m", "rc", "snapshot", "", "sp");

  private final String text;
  private final int length;
  private final boolean endsWithItsNumbers;

  /**
   * The sort key: the version's numbers, padded with zeros, then the index of its qualifier and the
   * qualifier's number.
   */
  private final int[] parts = new int[MOST_NUMBERS + 2];

  private PlacedVersion(Matcher shape) {
    var numbers = shape.group(1).split("\\.", -1);
    var word = shape.group(2) == null ? "" : shape.group(2).toLowerCase(Locale.ROOT);
    this.text = shape.group();
    this.length = numbers.length;
    this.endsWithItsNumbers = shape.end(1) == shape.end();
    for (var at = 0; at < numbers.length; at++) {
      parts[at] = Integer.parseInt(numbers[at]);
    }
    parts[MOST_NUMBERS] = QUALIFIERS.indexOf(word.replace("milestone", "m").replace("cr", "rc"));
    parts[MOST_NUMBERS + 1] = shape.group(3) == null ? 0 : Integer.parseInt(shape.group(3));
  }

  private PlacedVersion(PlacedVersion longer, int length) {
    System.arraycopy(longer.parts, 0, parts, 0, length);
    parts[MOST_NUMBERS] = QUALIFIERS.indexOf("");
    this.length = length;
    this.endsWithItsNumbers = true;
    var numbers = new StringJoiner(".");
    for (var at = 0; at < length; at++) {
      numbers.add(String.valueOf(parts[at]));
    }
    this.text = numbers.toString();
  }

  /** Parses a version; empty if the text is no version that can be ordered among releases. */
  public static Optional<PlacedVersion> of(String text) {
    var shape = SHAPE.matcher(text);
    return shape.matches() ? Optional.of(new PlacedVersion(shape)) : Optional.empty();
  }

  /**
   * Parses the version that a server reports; empty if it cannot be ordered among releases, or has
   * only zeros, which is a placeholder.
   */
  public static Optional<PlacedVersion> ofServer(String text) {
    return of(text).filter(version -> Arrays.stream(version.parts, 0, MOST_NUMBERS).sum() != 0);
  }

  @Override
  public int compareTo(PlacedVersion other) {
    var at = firstDifference(other);
    return at == parts.length ? 0 : Integer.compare(parts[at], other.parts[at]);
  }

  public boolean isBefore(PlacedVersion other) {
    return compareTo(other) < 0;
  }

  /**
   * Returns whether this version comes before its release, as a snapshot or a release candidate
   * does.
   */
  public boolean isPreview() {
    return parts[MOST_NUMBERS] < QUALIFIERS.indexOf("");
  }

  /**
   * Returns whether this version begins with the numbers of a release line, such as {@code 10.1}.
   */
  public boolean isIn(PlacedVersion line) {
    return firstDifference(line) >= line.length;
  }

  /** Returns this version cut to its first numbers: {@code line(2)} of 10.1.30 is 10.1. */
  public PlacedVersion line(int numbers) {
    return new PlacedVersion(this, numbers);
  }

  /** Returns how many numbers this version was written with: 3 for 10.1.30. */
  public int length() {
    return length;
  }

  /**
   * Returns whether this version may be {@code longer} cut short, as 10.1 for 10.1.30. Only a
   * version of one or two numbers without a suffix can be.
   */
  public boolean mayStandFor(PlacedVersion longer) {
    return length < USUAL_NUMBERS && isBeginningOf(longer);
  }

  /**
   * Returns whether it is unclear if a range includes this version, because the version may be cut
   * short (10.1 for 10.1.30) and the range begins or ends within 10.1.x. A version of three numbers
   * counts as cut short only if {@code first} has more.
   *
   * @param first the start of the range; null if it has none
   * @param end the end of the range; null if it has none
   */
  public boolean isSplitBy(
      @Nullable PlacedVersion first, @Nullable PlacedVersion end, boolean includesEnd) {
    var isCutShort = length < USUAL_NUMBERS || (first != null && length < first.length);
    return (isCutShort && (isSplitAt(first) || isSplitAt(end)))
        || (includesEnd && end != null && equals(end) && mayStandFor(end));
  }

  private boolean isSplitAt(@Nullable PlacedVersion bound) {
    return bound != null && isBeginningOf(bound) && isBefore(bound);
  }

  private boolean isBeginningOf(PlacedVersion longer) {
    return endsWithItsNumbers && length < longer.length && longer.isIn(this);
  }

  private int firstDifference(PlacedVersion other) {
    var at = 0;
    while (at < parts.length && parts[at] == other.parts[at]) {
      at++;
    }
    return at;
  }

  /**
   * Compares by position in the order of releases, so that {@code 10.1.30.0} equals {@code
   * 10.1.30}.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PlacedVersion version && compareTo(version) == 0;
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(parts);
  }

  @Override
  public String toString() {
    return text;
  }
}
