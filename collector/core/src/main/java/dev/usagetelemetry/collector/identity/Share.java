package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Leaders;

/**
 * SQL expressions for the fraction of an installation that a node counts as, so that their sum over
 * nodes is a number of installations. The lower and the upper bound differ if the message does not
 * reveal enough.
 */
public record Share(String least, String most) {

  /**
   * The largest number of leaders that a cluster is assumed to have if its leaders send no cluster
   * id. Without a limit, a fleet of any size could be one installation, and would never be large
   * enough for a public page.
   */
  private static final int MAX_LEADERS = 100;

  /**
   * Divides an installation equally among its nodes. A node that the cluster's size does not
   * include, such as a client, gets no share, nor does a follower that knows no size.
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
   * Counts a leader or standalone server as a whole installation, and a follower as nothing. A
   * client, a node without a role, or one of several leaders may belong to a cluster that is
   * already counted, so their bounds differ.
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
