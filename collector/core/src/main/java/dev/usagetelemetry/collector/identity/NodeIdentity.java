package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Leaders;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a single message tells about its installation, as SQL (contributing/decisions/0022). Only
 * the package {@code population} asks here; all figures read its views.
 */
public final class NodeIdentity {

  /** {@link NodeKey} names a message without an id with a UUID of version 3. */
  public static final String HAS_ID = "uuid_extract_version(node) <> 3";

  /** The agent writes {@code -8efe-befe-} into the pseudonyms that end with its process. */
  private static final String IS_OF_PROCESS =
      "((node::UHUGEINT >> 48) & 4294967295) = " + 0x8efebefeL;

  private final ClusterFields fields;
  private final boolean hasLastingIds;

  /** Null if the nodes of a cluster are peers. */
  private final @Nullable Leaders leaders;

  private NodeIdentity(ClusterFields fields, boolean hasLastingIds, @Nullable Leaders leaders) {
    this.fields = fields;
    this.hasLastingIds = hasLastingIds;
    this.leaders = leaders;
  }

  /**
   * Finds the rule for a product.
   *
   * @param messages some recent ones, with the columns {@code node} and {@code uptime}
   */
  public static NodeIdentity of(Product product, Relation messages) throws SQLException {
    var fields = ClusterFields.of(product, messages.columns());
    var leaders = product.leaders().orElse(null);
    if (leaders == null && hasWorkers(product, fields, messages)) {
      leaders = Leaders.ONE;
    }
    return new NodeIdentity(fields, product.hasNodes() && product.idsOutliveProcess(), leaders);
  }

  /** For a schema that does not say so: whether most followers do not know their cluster's size. */
  private static boolean hasWorkers(Product product, ClusterFields fields, Relation messages)
      throws SQLException {
    if (product.field("cluster", "nodeState").isEmpty()) {
      return false;
    }
    // A sample is enough, and a million nodes have many days.
    var sql =
        "SELECT avg(unaware::INTEGER) FROM (SELECT %s AS unaware FROM %s WHERE %s LIMIT 10000)"
            .formatted(fields.hasNoSize(), messages, fields.follows());
    return Rows.real(Rows.of(messages.connection(), sql).get(0).get(0)) > 0.5;
  }

  /** The rule for messages that list no members. Gossip is by far the slowest column to read. */
  public NodeIdentity withoutGossip() {
    return new NodeIdentity(fields.withoutGossip(), hasLastingIds, leaders);
  }

  /** Whether a schema of the product has ids that outlive a restart. */
  public boolean hasLastingIds() {
    return hasLastingIds;
  }

  /** Whether each node of a cluster knows its size, and so stands for an equal part of it. */
  public boolean hasPeers() {
    return leaders == null;
  }

  /**
   * Whether lasting ids tell the message's installation. They do not for a node that may or may not
   * be part of an installation that is counted already, such as one of several leaders. It reads no
   * gossip.
   */
  public String isLinked() {
    if (!hasLastingIds) {
      return "false";
    }
    var hasLastingId = "(%s AND NOT %s)".formatted(HAS_ID, IS_OF_PROCESS);
    if (leaders == null) {
      return hasLastingId;
    }
    var share = share();
    var isPlaced = share.least() + " = " + (leaders == Leaders.ONE ? share.most() : "1");
    return "(%s AND (%s OR %s))".formatted(hasLastingId, fields.hasClusterId(), isPlaced);
  }

  /**
   * Whether a node shows that a cluster exists. Among peers, every node but a client does. A worker
   * does only if it has its cluster's id, since workers that merely list each other may belong to a
   * cluster that is counted already.
   */
  public String standsForCluster() {
    return leaders == null
        ? "NOT " + fields.isIn("Client")
        : "(%s > 0 OR %s)".formatted(share().most(), fields.hasClusterId());
  }

  /** The list of the members in the message's gossip. */
  String members() {
    return fields.members();
  }

  /** The pseudonyms of the message's cluster and of its leader; each may be NULL. */
  List<String> otherIds() {
    return Stream.concat(fields.ids().stream(), Stream.of(fields.leader())).toList();
  }

  /** The part of an installation that a node is if nothing links it. */
  public Share share() {
    return leaders == null ? Share.ofPeers(fields) : Share.ofLeaders(fields, leaders);
  }

  /** How many nodes the installation has; NULL if the node does not know. */
  public String size() {
    var knowsSize =
        leaders == null
            ? "NOT (%s AND %s)".formatted(fields.follows(), fields.hasNoSize())
            : share().most() + " > 0";
    return "(CASE WHEN %s THEN %s END)".formatted(knowsSize, fields.knownSize());
  }

  /** Whether the numbers of the message may be rounded down; never NULL. */
  public String isCoarse() {
    return fields.isCoarse();
  }
}
