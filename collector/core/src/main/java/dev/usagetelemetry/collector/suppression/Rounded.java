package dev.usagetelemetry.collector.suppression;

/**
 * A rounded count, and the bounds that a reader can infer from it for the true count.
 *
 * @param shown the number that is published
 * @param least the lowest possible true count
 * @param most the highest possible true count
 */
record Rounded(long shown, long least, long most) {

  static Rounded exact(long count) {
    return new Rounded(count, count, count);
  }

  static Rounded toMultipleOf(long count, long step) {
    var multiple = Math.round((double) count / step) * step;
    return new Rounded(multiple, multiple - step / 2, multiple + (step - 1) / 2);
  }

  boolean isExact() {
    return least == most;
  }

  Rounded plus(long count) {
    return new Rounded(shown + count, least + count, most + count);
  }

  Rounded minus(Rounded other) {
    return new Rounded(shown - other.shown, least - other.most, most - other.least);
  }

  /**
   * Returns the result of rounding this count again, to {@code rounded} but not below {@code min}.
   * The bounds for the true count allow for the errors of both roundings.
   */
  Rounded shownAs(Rounded rounded, long min) {
    return new Rounded(
        Math.max(min, rounded.shown),
        Math.max(min, rounded.least - (shown - least)),
        rounded.most + (most - shown));
  }

  /**
   * Returns a copy whose published count and upper bound do not exceed those of {@code whole}. A
   * part that is rounded separately could otherwise look larger than its whole.
   */
  Rounded within(Rounded whole) {
    return new Rounded(Math.min(shown, whole.shown), least, Math.min(most, whole.most));
  }
}
