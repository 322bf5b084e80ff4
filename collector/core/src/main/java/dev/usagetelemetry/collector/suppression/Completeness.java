package dev.usagetelemetry.collector.suppression;

/** Whether a count has seen everything that could have made it larger. */
public enum Completeness {
  COMPLETE,
  /** A stored day cannot be read, or a value that bears on the count is missing. */
  INCOMPLETE;

  /** Returns {@link #INCOMPLETE} if {@code isAnyMissing}, and otherwise this value. */
  public Completeness unless(boolean isAnyMissing) {
    return isAnyMissing ? INCOMPLETE : this;
  }
}
