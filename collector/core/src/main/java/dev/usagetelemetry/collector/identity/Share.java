package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Leaders;

/**
 * The part of an installation that a node is, as SQL: the sum over nodes is a number of
 * installations. The two differ where the message cannot tell.
 */
public record Share(String least, String most) {

  /**
   * The most leaders that a cluster is taken to have if they do not name it. Without any limit, a
   * fleet of any size could be one installation, and would get no page for others.
   */
  private static final int MOST_LEADERS = 100;

  /** Peers share their installation equally. The size counts neither clients nor observers. */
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
   * The leader stands for its installation, and a worker is none. A client, or a node without a
   * role, may belong to a cluster that is counted already. So may one of several leaders.
   */
  static Share ofLeaders(ClusterFields fields, Leaders leaders) {
    var isOnly = leaders == Leaders.ONE ? "true" : fields.hasClusterId();
    return new Share(
        "(CASE WHEN %s THEN 1 WHEN %s THEN if(%s, 1, 1 / %s) ELSE 0 END)"
            .formatted(fields.isIn("Single"), fields.isIn("Leader"), isOnly, MOST_LEADERS),
        "(%s IS NULL OR %s)::INTEGER"
            .formatted(fields.state(), fields.isIn("Single", "Leader", "Client", "Unknown")));
  }
}
