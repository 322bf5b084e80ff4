package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The message that a day keeps of each node, as SQL: its last one. After a restart, or with a short
 * interval, that covers only a part of the day, so it gets the uses and peaks of the day's other
 * messages.
 */
final class LastMessages {

  /**
   * An aggregate over the bodies would hold them all in memory. A repeated message keeps its first
   * place, since a stale log in a copy repeats old messages after newer ones.
   */
  private static final String LAST =
      """
      SELECT node, body FROM messages
      WHERE rowid IN (SELECT max(place) FROM (
        SELECT node, min(rowid) AS place FROM messages WHERE product = %s GROUP BY node, hash(body)
      ) GROUP BY node)
      """;

  /**
   * A retry has the same text, but for its time of arrival. A span without a fraction is of a
   * coarse message, whose counts must stay on their steps, so of those the largest stands for all.
   */
  private static final String ADDED =
      """
      WITH repeated AS (
        SELECT DISTINCT node, json_merge_patch(body, '{"%7$s":null}')::VARCHAR AS body,
          body ->> 'countedFor' AS span, %5$s AS era FROM messages
        WHERE product = %2$s AND node IN
          (SELECT node FROM messages WHERE product = %2$s GROUP BY node HAVING count(*) > 1)
        %6$s
      ), several AS (
        SELECT *, NOT bool_or(regexp_matches(span, ':\\d\\d\\.')) OVER (PARTITION BY node) AS coarse,
          epoch(TRY_CAST(regexp_replace(span, '^(\\d+)\\.', '\\1 days ') AS INTERVAL)) AS counted
        FROM repeated WHERE span IS NOT NULL QUALIFY count(*) OVER (PARTITION BY node) > 1
      ), counts AS (
        SELECT node, path, key, least(9223372036854775807,
          CASE WHEN bool_or(coarse OR %4$s) THEN max(atom::BIGINT) ELSE sum(atom::BIGINT) END)::BIGINT AS n
        FROM several, json_tree(body)
        WHERE type IN ('BIGINT', 'UBIGINT') AND (%3$s OR %4$s)
        GROUP BY node, path, key, fullkey
      ), spans AS (
        SELECT node, round(if(bool_or(coarse), max(counted), sum(counted)))::BIGINT AS s
        FROM several GROUP BY node
      ), patches AS (
        SELECT node, list_reduce(list(patch), lambda a, b: json_merge_patch(a, b)) AS patch FROM (
          SELECT node, CASE WHEN path = '$' THEN json_group_object(key, n)
            ELSE json_object(path[3:], json_group_object(key, n)) END AS patch
          FROM counts GROUP BY node, path
          UNION ALL SELECT node, json_object('countedFor',
            format('{}.{:02d}:{:02d}:{:02d}', s // 86400, s // 3600 %% 24, s // 60 %% 60, s %% 60))
          FROM spans
        ) GROUP BY node
      )
      SELECT node, CASE WHEN patch IS NULL THEN body ELSE json_merge_patch(body, patch)::VARCHAR END AS body
      FROM (%1$s) LEFT JOIN patches USING (node)
      """;

  /**
   * After an upgrade that changes a type, the earlier counts of the day do not fit the last
   * message.
   */
  private static final String SAME_VERSION =
      "QUALIFY (body ->> 'version') IS NOT DISTINCT FROM first_value(body ->> 'version') OVER (PARTITION BY node ORDER BY rowid DESC)";

  private LastMessages() {}

  /** A query with the columns {@code node} and {@code body}. */
  static String of(Product product) {
    var id = DuckDb.quoteLiteral(product.id());
    var last = LAST.formatted(id);
    return product.field(SchemaField.COUNTED_FOR).isEmpty()
        ? last
        : ADDED.formatted(
            last,
            id,
            hasMeaning(product, Meaning.USES),
            hasMeaning(product, Meaning.PEAK),
            Eras.number(product, "(body ->> 'version')"),
            product.fields().stream()
                    .anyMatch(field -> isCounter(field) && product.history().isRetyped(field))
                ? SAME_VERSION
                : "",
            ServiceColumns.ARRIVED);
  }

  private static boolean isCounter(SchemaField field) {
    return field.meaning() == Meaning.USES || field.meaning() == Meaning.PEAK;
  }

  /**
   * A condition for the rows of {@code json_tree}. A tally stands for its tokens, unless its type
   * has changed.
   */
  private static String hasMeaning(Product product, Meaning meaning) {
    var history = product.history();
    var paths = new TreeMap<String, Set<String>>();
    for (var field : product.fields()) {
      if (field.meaning() == meaning) {
        var isWhole =
            field.kind() == SchemaField.Kind.VERSION_TALLY
                || (field.isToken() && !history.isRetyped(field));
        var test =
            Eras.among(product, "era", era -> history.owns(era, field))
                + (isWhole ? " AND path" : " AND fullkey");
        paths
            .computeIfAbsent(test, none -> new TreeSet<>())
            .add(
                DuckDb.quoteLiteral(
                    "$." + (isWhole ? field.sentKey() : String.join(".", field.sentAs()))));
      }
    }
    return paths.entrySet().stream()
        .map(
            each -> " OR (%s IN (%s))".formatted(each.getKey(), String.join(", ", each.getValue())))
        .collect(Collectors.joining("", "(false", ")"));
  }
}
