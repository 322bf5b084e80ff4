package dev.usagetelemetry.collector.suppression;

/**
 * A rounded count, and what a reader can conclude from it about the true one.
 *
 * @param least the true count is this or more
 * @param most and this or less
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

  /** Rounds this count further, to a multiple of {@code step} that is at least {@code min}. */
  Rounded toMultipleOf(long step, long min) {
    var multiple = Math.round((double) shown / step) * step;
    return new Rounded(
        Math.max(min, multiple),
        Math.max(min, multiple - step / 2 - (shown - least)),
        multiple + (step - 1) / 2 + (most - shown));
  }

  /** No part exceeds its whole. */
  Rounded within(Rounded whole) {
    return new Rounded(Math.min(shown, whole.shown), least, Math.min(most, whole.most));
  }
}
