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
   * Replaces the published number by {@code rounded}, but not below {@code min}. The bounds allow
   * for the errors of both this count and the replacement.
   */
  Rounded shownAs(Rounded rounded, long min) {
    return new Rounded(
        Math.max(min, rounded.shown),
        Math.max(min, rounded.least - (shown - least)),
        rounded.most + (most - shown));
  }

  /**
   * Caps this count at the count of the whole that it is a part of, which separate rounding could
   * otherwise exceed.
   */
  Rounded within(Rounded whole) {
    return new Rounded(Math.min(shown, whole.shown), least, Math.min(most, whole.most));
  }
}
