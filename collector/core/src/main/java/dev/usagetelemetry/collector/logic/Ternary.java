package dev.usagetelemetry.collector.logic;

/**
 * An answer in three-valued logic. For a question about a risk, the order of the constants is from
 * worst to best.
 */
public enum Ternary {
  YES,
  UNKNOWN,
  NO;

  public Ternary or(Ternary other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
