package dev.usagetelemetry.model;

/** How long the ids in messages last. The easiest to track come first. */
public enum Ids {
  /** For 90 days. All nodes of a cluster use the same ids. */
  PERIOD,
  /** For one run of the process. Each node uses different ids. */
  PROCESS,
  /** Messages have no ids and no {@code gossip}, which is a list of ids. */
  NONE;

  /** Whether these ids last longer than the others. */
  public boolean outlasts(Ids others) {
    return compareTo(others) < 0;
  }

  /** What is left of these ids under a limit. */
  public Ids limitedTo(Ids limit) {
    return outlasts(limit) ? limit : this;
  }
}
