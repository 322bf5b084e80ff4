package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.ExpressionChunk;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Unpivots messages into one row for each message and field, so that a query can group by field.
 */
public final class FieldRows {

  /**
   * The column with a field's zero-based index in the list of fields. Its name has a space, so it
   * cannot clash with a field's column.
   */
  public static final String PLACE = "\"field place\"";

  public static final String VALUE = "\"field value\"";

  private static final String SQL =
      """
      SELECT * EXCLUDE ("all values"), unnest(%s) AS %s, unnest("all values") AS %s
      FROM (SELECT %s, %s AS "all values" FROM %s)
      """;

  private static final String GROUPED =
      """
      SELECT * EXCLUDE ("all parts"), unnest(%s) AS %s, unnest("all parts", recursive := true)
      FROM (SELECT %s, %s AS "all parts" FROM %s GROUP BY ALL)
      """;

  private FieldRows() {}

  /**
   * Returns one row for each message and field, in batches of fields.
   *
   * @param kept the SQL columns that each row keeps from its message
   * @param fields fields of the same type
   */
  public static List<Relation> of(Relation messages, String kept, List<SchemaField> fields) {
    var columns = fields.stream().map(field -> DuckDb.quoteIdentifier(field.column())).toList();
    return ExpressionChunk.split(columns).stream()
        .map(some -> SQL.formatted(some.places(), PLACE, VALUE, kept, some.list("%s"), messages))
        .map(messages::derive)
        .toList();
  }

  /**
   * Returns the same rows as {@link #grouped}. Its query is far shorter, and so faster for up to
   * some thousand messages.
   */
  public static List<Relation> groupedFew(
      Relation messages, String keys, UnaryOperator<String> aggregates, List<SchemaField> fields) {
    var columns = String.join(", ", keys, PLACE, aggregates.apply(VALUE));
    return of(messages, "*", fields).stream().map(rows -> rows.grouped(columns)).toList();
  }

  /**
   * Returns one row for each field and group of messages, in batches of fields. For many messages,
   * that is much faster than grouping the rows of {@link #of}.
   *
   * @param keys the SQL columns by which the messages are grouped
   * @param aggregates maps a field's column to its SQL aggregates, each written as {@code name:
   *     expression}
   */
  public static List<Relation> grouped(
      Relation messages, String keys, UnaryOperator<String> aggregates, List<SchemaField> fields) {
    var parts =
        fields.stream()
            .map(field -> "{" + aggregates.apply(DuckDb.quoteIdentifier(field.column())) + "}")
            .toList();
    return ExpressionChunk.split(parts).stream()
        .map(some -> GROUPED.formatted(some.places(), PLACE, keys, some.list("%s"), messages))
        .map(messages::derive)
        .toList();
  }
}
