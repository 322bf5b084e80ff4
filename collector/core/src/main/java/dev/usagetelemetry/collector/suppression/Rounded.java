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

  /** No part exceeds its whole. */
  Rounded within(Rounded whole) {
    return new Rounded(Math.min(shown, whole.shown), least, Math.min(most, whole.most));
  }
}
