package dev.usagetelemetry.model;

/**
 * How long the ids in messages last. The constants are ordered from the longest lifetime to none.
 */
public enum Ids {
  /**
   * Ids stay the same for up to 90 days, and all nodes of a cluster compute the same ids, provided
   * that the cluster has a usable secret key.
   */
  PERIOD,
  /** Ids last for one run of the process. Each node uses different ids. */
  PROCESS,
  /** Messages have no ids, and no list of a cluster's members ({@code gossip}). */
  NONE;

  public Ids limitedTo(Ids limit) {
    return compareTo(limit) < 0 ? limit : this;
  }
}
