package dev.usagetelemetry.collector.identity;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Joins the pseudonyms that belong to one installation. An agent derives all pseudonyms of a
 * message from its cluster's key, so two messages that share any pseudonym are of one cluster. An
 * installation is thus a connected component of the graph whose edges join the pseudonyms of each
 * message. It stays one while it grows, replaces members, or gossips in part.
 *
 * <p>The components come from a union-find with path halving over the sorted keys. The least key of
 * a component is its root, so the result does not depend on the order of the messages.
 */
public final class Links {

  /** The nodes of a cluster repeat one set of pseudonyms each day, so that set is read once. */
  private static final String EDGES =
      """
      SELECT DISTINCT * FROM (
        SELECT list_min(keys) AS one, unnest(keys) AS other FROM (
          SELECT list_transform(
            list_filter(list_concat(members, [%1$s]), lambda id: id <> '%2$s'),
            lambda id: %3$s) AS keys
          FROM (
            SELECT DISTINCT ON (hash(members, %1$s)) * FROM (
              SELECT %4$s AS members, CASE WHEN list_contains(members, node) IS NOT TRUE THEN node END AS id0, %5$s
              FROM %6$s WHERE %7$s))))
      WHERE one <> other
      """;

  private final long[] keys;
  private final int[] parents;

  private Links(long[] edges) {
    var sorted = edges.clone();
    Arrays.sort(sorted);
    this.keys =
        IntStream.range(0, sorted.length)
            .filter(at -> at == 0 || sorted[at] != sorted[at - 1])
            .mapToLong(at -> sorted[at])
            .toArray();
    this.parents = IntStream.range(0, keys.length).toArray();
    for (var at = 0; at < edges.length; at += 2) {
      var one = root(Arrays.binarySearch(keys, edges[at]));
      var other = root(Arrays.binarySearch(keys, edges[at + 1]));
      parents[Math.max(one, other)] = Math.min(one, other);
    }
  }

  /** A number of 63 bits that stands for some values, as SQL. */
  public static String key(String values) {
    return "(hash(%s) >> 1)::BIGINT".formatted(values);
  }

  /**
   * A table with the {@link #key} of each pseudonym that is linked to another one in {@code id},
   * and that of its installation in {@code root}.
   */
  public static Relation of(Relation messages, NodeIdentity identity) throws SQLException {
    var ids = identity.otherIds();
    var sql =
        EDGES.formatted(
            IntStream.rangeClosed(0, ids.size()).mapToObj(at -> "id" + at).collect(joining(", ")),
            NodeKey.NOBODY,
            key("id"),
            identity.members(),
            IntStream.range(0, ids.size())
                .mapToObj(at -> ids.get(at) + " AS id" + (at + 1))
                .collect(joining(", ")),
            messages,
            identity.isLinked());
    var edges = LongStream.builder();
    try (var statement = messages.connection().createStatement();
        var rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        edges.add(rows.getLong(1)).add(rows.getLong(2));
      }
    }
    var links = new Links(edges.build().toArray());
    return Relation.ofNumbers(
        messages.connection(),
        List.of("id", "root"),
        IntStream.range(0, links.keys.length)
            .mapToObj(at -> new long[] {links.keys[at], links.keys[links.root(at)]}));
  }

  private int root(int place) {
    var at = place;
    while (parents[at] != at) {
      parents[at] = parents[parents[at]];
      at = parents[at];
    }
    return at;
  }
}
