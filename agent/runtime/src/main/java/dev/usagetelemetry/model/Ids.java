package dev.usagetelemetry.model;

/**
 * How long the ids in messages last. The constants are ordered from the longest lifetime to none.
 */
public enum Ids {
  /**
   * Ids stay the same for up to 90 days, and on all nodes, if the cluster has a usable secret to
   * derive them from.
   */
  PERIOD,
  /** Ids last for one run of the process. Each node uses different ids. */
  PROCESS,
  /** Messages have no ids and no {@code gossip}, which is a list of ids. */
  NONE;

  public Ids limitedTo(Ids limit) {
    return compareTo(limit) < 0 ? limit : this;
  }
}
