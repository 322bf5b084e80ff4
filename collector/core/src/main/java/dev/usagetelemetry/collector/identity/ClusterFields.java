package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.store.Precision;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * SQL expressions for what a message says about its cluster. Each is NULL if the message lacks the
 * field.
 *
 * @param ids the pseudonyms that identify the whole cluster
 * @param leader the pseudonym of the cluster's leader
 * @param members the list of the members' pseudonyms
 * @param memberCount the length of that list, or NULL if it is empty
 * @param size the number of nodes that the message states
 * @param state the node's role, such as Leader
 * @param isCoarse whether the message's numbers may be rounded down; never NULL
 */
record ClusterFields(
    List<String> ids,
    String leader,
    String members,
    String memberCount,
    String size,
    String state,
    String isCoarse) {

  /**
   * Finds a product's cluster fields among the columns of its stored messages, which may lack a
   * field of the schema.
   */
  static ClusterFields of(Product product, Set<String> columns) {
    var stored =
        product.fields().stream().filter(field -> columns.contains(field.column())).toList();
    var fields =
        new ClusterFields(
            List.of(
                pseudonym(stored, "cluster.clusterId"), pseudonym(stored, "database.firstEpochId")),
            pseudonym(stored, "cluster.leaderId"),
            "map_keys(gossip)",
            "nullif(cardinality(gossip), 0)::BIGINT",
            first(stored, Kind.SIZE, "configuration.clusterSize", "cluster.memberCount"),
            first(stored, Kind.WORD, "cluster.nodeState"),
            Precision.ofRow(columns));
    return stored.stream().anyMatch(field -> is(field, Kind.MAP, "gossip"))
        ? fields
        : fields.withoutGossip();
  }

  /** Returns whether a product's messages have signs of a cluster, but neither size nor members. */
  static boolean showClustersWithoutSize(Product product) {
    var columns = product.fields().stream().map(SchemaField::column).toList();
    return Stream.of("configuration.clusterSize", "cluster.memberCount", "gossip")
            .noneMatch(columns::contains)
        && Stream.of(
                "cluster.clusterId",
                "database.firstEpochId",
                "cluster.leaderId",
                "cluster.nodeState")
            .anyMatch(columns::contains);
  }

  /** Returns a copy that treats every message as if it listed no cluster members. */
  ClusterFields withoutGossip() {
    return new ClusterFields(ids, leader, "NULL::UUID[]", "NULL::BIGINT", size, state, isCoarse);
  }

  private static String pseudonym(List<SchemaField> stored, String name) {
    return "nullif(%s, '%s')".formatted(first(stored, Kind.ID, name), NodeKey.NOBODY);
  }

  private static String first(List<SchemaField> stored, Kind kind, String... names) {
    var columns =
        Stream.of(names)
            .filter(name -> stored.stream().anyMatch(field -> is(field, kind, name)))
            .map(DuckDb::quoteIdentifier);
    return columns.reduce("coalesce(%s, %s)"::formatted).orElse("NULL::" + kind.type());
  }

  private static boolean is(SchemaField field, Kind kind, String name) {
    return field.kind() == kind && field.column().equals(name);
  }

  String hasClusterId() {
    return "(coalesce(%s) IS NOT NULL)".formatted(String.join(", ", ids));
  }

  /** Returns an SQL condition that is true if the node has one of these roles. It is never NULL. */
  String isIn(String... states) {
    return Stream.of(states)
        .map(DuckDb::quoteLiteral)
        .collect(Collectors.joining(", ", "coalesce(" + state + " IN (", "), false)"));
  }

  /**
   * Returns an SQL condition that is true for a follower, a candidate, a read-only replica or a
   * client.
   */
  String follows() {
    return isIn("Follower", "Candidate", "ReadOnlyReplica", "Client");
  }

  String hasNoSize() {
    return "(%s IS NULL AND %s IS NULL)".formatted(memberCount, size);
  }

  /**
   * Returns an SQL expression for the size of the cluster, which is at least 1. A message may list
   * only some members, and its stated size may count only voting members, so the larger number is
   * used.
   */
  String knownSize() {
    return "greatest(1, %s, %s)".formatted(memberCount, size);
  }
}
