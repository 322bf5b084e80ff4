package dev.usagetelemetry.collector.suppression;

/** Says whether a count is based on all the data that could have made it larger. */
public enum Completeness {
  COMPLETE,
  /** A stored day cannot be read, or a value that affects the count is missing. */
  INCOMPLETE;

  /** Returns {@link #INCOMPLETE} if {@code isAnyMissing}, and otherwise this value. */
  public Completeness unless(boolean isAnyMissing) {
    return isAnyMissing ? INCOMPLETE : this;
  }
}
