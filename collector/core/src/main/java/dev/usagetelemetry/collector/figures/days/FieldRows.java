package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Expressions;
import dev.usagetelemetry.collector.store.Relation;
import java.util.List;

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
}
