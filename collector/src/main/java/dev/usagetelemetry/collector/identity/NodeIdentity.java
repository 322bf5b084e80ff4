package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a message says about the installation that its node belongs to, as SQL. An installation is a
 * cluster, or a server alone.
 *
 * @param installation an id that all nodes of an installation share
 * @param size how many nodes the installation has, at least 1
 * @param isNamed whether the message has an id that outlives a restart
 */
public record NodeIdentity(String installation, String size, String isNamed) {

  private static final String GOSSIP = "gossip";
  private static final String NOBODY = "'00000000-0000-0000-0000-000000000000'";

  /** Ids of the whole cluster, the best first. */
  private static final List<String> OF_CLUSTER =
      List.of("cluster.clusterId", "database.firstEpochId");

  /** The number of members, for messages that do not list them. */
  private static final List<String> SIZES =
      List.of("configuration.clusterSize", "cluster.memberCount");

  /**
   * Reads it from the fields that messages have.
   *
   * @param columns of the stored messages; older ones may lack a field of the schema
   */
  public static NodeIdentity of(Product product, Set<String> columns) {
    var ids = new ArrayList<String>();
    var sizes = new ArrayList<String>();
    for (var name : OF_CLUSTER) {
      if (has(product, columns, name, Kind.ID)) {
        ids.add("nullif(%s, %s)".formatted(DuckDb.quoteIdentifier(name), NOBODY));
      }
    }
    var hasMembers = has(product, columns, GOSSIP, Kind.MAP);
    if (hasMembers) {
      // All members list each other, so the least of their ids is an id of the cluster.
      ids.add("list_min(map_keys(gossip))");
      sizes.add("nullif(cardinality(gossip), 0)");
    }
    ids.add("node");
    for (var name : SIZES) {
      if (has(product, columns, name, Kind.SIZE)) {
        sizes.add(DuckDb.quoteIdentifier(name));
      }
    }
    sizes.add("1");
    return new NodeIdentity(
        ids.stream().collect(Collectors.joining(", ", "coalesce(", ")")),
        sizes.stream().collect(Collectors.joining(", ", "greatest(1, coalesce(", "))")),
        isNamed(product, hasMembers));
  }

  /**
   * The part of an installation that a node is, as SQL.
   *
   * @param installations that all nodes of {@code everybody} are together; some of their nodes may
   *     be silent
   */
  public String part(Connection connection, double installations) throws SQLException {
    var sum = Rows.of(connection, "SELECT sum(1.0 / %s) FROM everybody".formatted(size));
    return "(%s / %s)".formatted(installations / Rows.real(sum.get(0).get(0)), size);
  }

  /** The store names a message without an id after its digest, a UUID of version 3. */
  private static String isNamed(Product product, boolean hasMembers) {
    if (!product.hasNodes() || !product.idsOutliveProcess()) {
      return "false";
    }
    var isNoDigest = "uuid_extract_version(node) <> 3";
    return hasMembers ? "(gossip IS NOT NULL OR " + isNoDigest + ")" : isNoDigest;
  }

  private static boolean has(Product product, Set<String> columns, String name, Kind kind) {
    return columns.contains(name)
        && product.fields().stream()
            .filter(field -> field.column().equals(name))
            .map(SchemaField::kind)
            .anyMatch(kind::equals);
  }
}
