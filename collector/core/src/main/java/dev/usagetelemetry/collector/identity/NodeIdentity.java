package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Leaders;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;

/**
 * Which installation a node belongs to, as SQL. An installation is a cluster, or a server alone.
 * Nodes with a lasting id of their installation are counted by that id, all others by their share.
 * The page, the figures and {@code query} all ask here (docs/decisions/0022).
 *
 * @param isNamed whether the message has an id of its installation that outlives a restart
 * @param installation that id
 * @param size how many nodes the installation has; NULL if the node does not know
 */
public record NodeIdentity(
    String isNamed, String installation, String size, Share share, Rounding rounding) {

  /** {@link NodeKey} names a message without an id with a UUID of version 3. */
  public static final String HAS_ID = "uuid_extract_version(node) <> 3";

  /** The agent writes {@code -8efe-befe-} into the pseudonyms that end with its process. */
  private static final String IS_OF_PROCESS =
      "((node::UHUGEINT >> 48) & 4294967295) = " + 0x8efebefeL;

  /**
   * Finds the rule for a product.
   *
   * @param messages all its messages, with the columns {@code node} and {@code uptime}
   */
  public static NodeIdentity of(Product product, Relation messages) throws SQLException {
    var fields = ClusterFields.of(product, messages.columns());
    var leaders = product.leaders().orElse(null);
    if (leaders == null && hasWorkers(product, fields, messages)) {
      leaders = Leaders.ONE;
    }
    var share = leaders == null ? Share.ofPeers(fields) : Share.ofLeaders(fields, leaders);
    // A worker lists only itself and its leader, so it needs the id of the cluster.
    var standsForIt = leaders == null ? share.most() : share.least();
    var isNamed =
        "((%s OR %s IS NOT NULL) AND NOT %s AND (%s IS NOT NULL OR %s > 0))"
            .formatted(HAS_ID, fields.members(), IS_OF_PROCESS, fields.id(), standsForIt);
    var knowsSize =
        leaders == null
            ? "NOT (%s AND %s)".formatted(fields.follows(), fields.hasNoSize())
            : share.most() + " > 0";
    return new NodeIdentity(
        product.hasNodes() && product.idsOutliveProcess() ? isNamed : "false",
        // All members list each other, so the least of their ids is an id of the cluster.
        "coalesce(%s, %s, node)".formatted(fields.id(), fields.firstMember()),
        "(CASE WHEN %s THEN %s END)".formatted(knowsSize, fields.knownSize()),
        share,
        new Rounding(fields.isCoarse()));
  }

  /** For a schema that does not say so: whether most followers do not know their cluster's size. */
  private static boolean hasWorkers(Product product, ClusterFields fields, Relation messages)
      throws SQLException {
    if (product.field("cluster", "nodeState").isEmpty()) {
      return false;
    }
    // Some of them are enough, and a million nodes have many days.
    var sql =
        "SELECT avg(unaware::INTEGER) FROM (SELECT %s AS unaware FROM %s WHERE %s LIMIT 10000)"
            .formatted(fields.hasNoSize(), messages, fields.follows());
    return Rows.real(Rows.of(messages.connection(), sql).get(0).get(0)) > 0.5;
  }

  /**
   * Whether the named messages of one id are an installation, as an aggregate. A worker alone is
   * none: older agents gave it an id of its own if that of its cluster was too short.
   */
  public String isInstallation() {
    return isInstallation(share.most());
  }

  /** The same, with the largest {@link Share} of each node in a column. */
  public static String isInstallation(String share) {
    return "(max(%s) > 0 OR min(node) <> max(node))".formatted(share);
  }

  /**
   * The part of an installation that a node is in the charts, as SQL.
   *
   * @param installations that all nodes of {@code everybody} are together; some of their nodes may
   *     be silent
   */
  public String weight(Relation everybody, long installations) throws SQLException {
    var sum = Rows.real(everybody.aggregate("sum(" + share.most() + ")").get(0));
    return "(%s::DOUBLE * %s)".formatted(sum == 0 ? 0 : (double) installations / sum, share.most());
  }
}
