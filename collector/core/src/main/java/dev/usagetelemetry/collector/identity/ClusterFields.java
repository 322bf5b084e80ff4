package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.store.DuckDb;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a message says about its cluster, as SQL. Each is NULL if the product or the message lacks
 * it.
 *
 * @param id of the whole cluster
 * @param firstMember the least of the ids that the message lists
 * @param members how many it lists
 * @param size how many nodes it says there are
 * @param state of the node
 * @param isCoarse whether its numbers may be rounded down; never NULL
 */
record ClusterFields(
    String id, String firstMember, String members, String size, String state, String isCoarse) {

  /**
   * Finds the fields.
   *
   * @param columns of the stored messages; older ones may lack a field of the schema
   */
  static ClusterFields of(Product product, Set<String> columns) {
    var stored =
        product.fields().stream().filter(field -> columns.contains(field.column())).toList();
    var id = first(stored, Kind.ID, "cluster.clusterId", "database.firstEpochId");
    var gossip = stored.stream().anyMatch(field -> is(field, Kind.MAP, "gossip"));
    return new ClusterFields(
        "nullif(%s, '%s')".formatted(id, NodeKey.NOBODY),
        gossip ? "list_min(map_keys(gossip))" : "NULL",
        gossip ? "nullif(cardinality(gossip), 0)::BIGINT" : "NULL::BIGINT",
        first(stored, Kind.SIZE, "configuration.clusterSize", "cluster.memberCount"),
        first(stored, Kind.WORD, "cluster.nodeState"),
        // A coarse message has whole hours, and leaves out the version of Java.
        "(%s IS NULL AND coalesce(uptime %% 3600, 0) = 0)"
            .formatted(first(stored, Kind.SIZE, "environment.javaVersion")));
  }

  private static String first(List<SchemaField> stored, Kind kind, String... names) {
    return Stream.of(names)
        .filter(name -> stored.stream().anyMatch(field -> is(field, kind, name)))
        .map(name -> DuckDb.quoteIdentifier(name) + ", ")
        .collect(Collectors.joining("", "coalesce(", "NULL::" + kind.type() + ")"));
  }

  private static boolean is(SchemaField field, Kind kind, String name) {
    return field.kind() == kind && field.column().equals(name);
  }

  /** Whether the node is in one of these states; never NULL. */
  String isIn(String... states) {
    return Stream.of(states)
        .map(DuckDb::quoteLiteral)
        .collect(Collectors.joining(", ", "coalesce(" + state + " IN (", "), false)"));
  }

  /** Whether the node follows another one. */
  String follows() {
    return isIn("Follower", "Candidate", "ReadOnlyReplica", "Client");
  }

  /** Whether the message says nothing about the size of its cluster. */
  String hasNoSize() {
    return "(%s IS NULL AND %s IS NULL)".formatted(members, size);
  }

  /** How many nodes the message knows of, at least 1. */
  String knownSize() {
    return "greatest(1, coalesce(%s, %s, 1))".formatted(members, size);
  }
}
