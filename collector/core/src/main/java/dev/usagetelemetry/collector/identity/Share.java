package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Leaders;

/**
 * SQL expressions for the lowest and highest fraction of an installation that a node may count as.
 * Summed over all nodes, they bound the number of installations.
 */
public record Share(String least, String most) {

  /**
   * The most leaders that a cluster is assumed to have if they send no cluster id. Without a limit,
   * any fleet could be one installation, and so too small for a public page.
   */
  private static final int MAX_LEADERS = 100;

  /**
   * Counts each node as 1 divided by its cluster's size, with a range if that size may be rounded.
   * A node that the size does not include, such as a client, counts as 0, as does a follower that
   * knows no size.
   */
  static Share ofPeers(ClusterFields fields) {
    var isOutside =
        "%s OR (%s AND %s IS NULL) OR (%s AND %s)"
            .formatted(
                fields.isIn("Client"),
                fields.isIn("ReadOnlyReplica"),
                fields.memberCount(),
                fields.follows(),
                fields.hasNoSize());
    var size = fields.knownSize();
    var isRounded = "%s AND %s IS NULL".formatted(fields.isCoarse(), fields.memberCount());
    return new Share(
        "(CASE WHEN %s THEN 0 WHEN %s THEN 1.0 / (%s) ELSE 1.0 / %s END)"
            .formatted(isOutside, isRounded, Rounding.stepEnd(size), size),
        "(CASE WHEN %s THEN 0 ELSE 1.0 / %s END)".formatted(isOutside, size));
  }

  /**
   * Counts a leader or standalone server as one installation, and a follower as 0. A client or a
   * node of unknown role counts as between 0 and 1. Where clusters have several leaders, a leader
   * without a cluster id counts as between 1/{@link #MAX_LEADERS} and 1.
   */
  static Share ofLeaders(ClusterFields fields, Leaders leaders) {
    var isOnly = leaders == Leaders.ONE ? "true" : fields.hasClusterId();
    return new Share(
        "(CASE WHEN %s THEN 1 WHEN %s THEN if(%s, 1, 1 / %s) ELSE 0 END)"
            .formatted(fields.isIn("Single"), fields.isIn("Leader"), isOnly, MAX_LEADERS),
        "(%s IS NULL OR %s)::INTEGER"
            .formatted(fields.state(), fields.isIn("Single", "Leader", "Client", "Unknown")));
  }
}
