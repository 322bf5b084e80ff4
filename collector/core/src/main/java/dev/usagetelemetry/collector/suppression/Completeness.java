package dev.usagetelemetry.collector.suppression;

/** Says whether all the data for a count was available. An incomplete count may be too low. */
public enum Completeness {
  COMPLETE,
  /** A stored day cannot be read, or a value that affects the count is missing. */
  INCOMPLETE;

  public Completeness unless(boolean isAnyMissing) {
    return isAnyMissing ? INCOMPLETE : this;
  }
}
