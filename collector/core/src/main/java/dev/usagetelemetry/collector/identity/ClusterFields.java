package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Precision;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a message says about its cluster, as SQL. Each is NULL if the product or the message lacks
 * it.
 *
 * @param ids the pseudonyms of the whole cluster
 * @param leader the pseudonym of its leader
 * @param members the list of the pseudonyms in the message's gossip
 * @param memberCount the length of that list, unless it is empty
 * @param size how many nodes the message says there are
 * @param state of the node
 * @param isCoarse whether its numbers may be rounded down; never NULL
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
   * Finds the fields.
   *
   * @param columns of the stored messages; older ones may lack a field of the schema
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

  /** The fields of a message that lists no members. */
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

  /** Whether the message has a pseudonym of the whole cluster. */
  String hasClusterId() {
    return "(coalesce(%s) IS NOT NULL)".formatted(String.join(", ", ids));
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
    return "(%s IS NULL AND %s IS NULL)".formatted(memberCount, size);
  }

  /**
   * How many nodes the message knows of, at least 1. Gossip may list only some members, and a
   * stated size may count only those with a vote, so the larger number is the better one.
   */
  String knownSize() {
    return "greatest(1, %s, %s)".formatted(memberCount, size);
  }
}
