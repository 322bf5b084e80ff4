package dev.usagetelemetry.model;

/**
 * How long the ids in messages last. The constants are ordered from the longest lifetime to none.
 */
public enum Ids {
  /**
   * Ids last for up to 90 days. If the cluster has a usable key, all its nodes use the same ids.
   */
  PERIOD,
  /** Ids last for one run of the process. Each node uses different ids. */
  PROCESS,
  /** Messages have no ids and no {@code gossip}, which is a list of ids. */
  NONE;

  /** Returns the shorter of this lifetime and the limit. */
  public Ids limitedTo(Ids limit) {
    return compareTo(limit) < 0 ? limit : this;
  }
}
