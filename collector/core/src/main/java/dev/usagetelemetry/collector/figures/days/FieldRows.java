package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Expressions;
import dev.usagetelemetry.collector.store.Relation;
import java.util.List;
import java.util.function.UnaryOperator;

/** Turns each message into a row for each of some fields, so that a query can group by field. */
public final class FieldRows {

  /** The column with the place of a field in the list, from 0. No field has a space. */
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
   * The rows, in batches of fields; none without fields.
   *
   * @param kept the columns that each row has of its message, as SQL
   * @param fields of one type
   */
  public static List<Relation> of(Relation messages, String kept, List<SchemaField> fields) {
    var columns = fields.stream().map(field -> DuckDb.quoteIdentifier(field.column())).toList();
    return Expressions.split(columns).stream()
        .map(some -> SQL.formatted(some.places(), PLACE, VALUE, kept, some.list("%s"), messages))
        .map(messages::derive)
        .toList();
  }

  /**
   * A row for each field and each group of messages, in batches of fields. Grouping the messages
   * first is much faster than grouping the rows of {@link #of}.
   *
   * @param keys what the messages are grouped by, as SQL
   * @param aggregates for the column of a field, each with its name and a colon before it
   */
  public static List<Relation> grouped(
      Relation messages, String keys, UnaryOperator<String> aggregates, List<SchemaField> fields) {
    var parts =
        fields.stream()
            .map(field -> "{" + aggregates.apply(DuckDb.quoteIdentifier(field.column())) + "}")
            .toList();
    return Expressions.split(parts).stream()
        .map(some -> GROUPED.formatted(some.places(), PLACE, keys, some.list("%s"), messages))
        .map(messages::derive)
        .toList();
  }
}
