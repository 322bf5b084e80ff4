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

  boolean isExact() {
    return least == most;
  }

  Rounded plus(long count) {
    return new Rounded(shown + count, least + count, most + count);
  }

  /** Rounds this count further, to a multiple of {@code step}, but not below {@code min}. */
  Rounded toMultipleOf(long step, long min) {
    var multiple = Math.round((double) shown / step) * step;
    return new Rounded(
        Math.max(min, multiple),
        Math.max(min, multiple - step / 2 - (shown - least)),
        multiple + (step - 1) / 2 + (most - shown));
  }

  /**
   * Caps this count at the count of the whole that it is a part of, which separate rounding could
   * otherwise exceed.
   */
  Rounded within(Rounded whole) {
    return new Rounded(Math.min(shown, whole.shown), least, Math.min(most, whole.most));
  }
}
