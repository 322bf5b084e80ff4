package dev.usagetelemetry.collector.suppression;

/**
 * An answer in three-valued logic. The constants are ordered from the worst to the best, for a
 * question about a risk.
 */
public enum Ternary {
  YES,
  UNKNOWN,
  NO;

  /** Returns yes if either answer is yes, no if both are no, and otherwise unknown. */
  public Ternary or(Ternary other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
