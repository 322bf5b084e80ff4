package dev.usagetelemetry.model;

/** How long the ids in messages last. The easiest to track come first. */
public enum Ids {
  /** For up to 90 days. If the cluster has a usable key, all its nodes use the same ids. */
  PERIOD,
  /** For one run of the process. Each node uses different ids. */
  PROCESS,
  /** Messages have no ids and no {@code gossip}, which is a list of ids. */
  NONE;

  /** What is left of these ids under a limit. */
  public Ids limitedTo(Ids limit) {
    return compareTo(limit) < 0 ? limit : this;
  }
}
