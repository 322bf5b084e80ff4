package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Turns each message into a row for each of some fields. A tally has up to 1,000 tokens, and DuckDB
 * takes milliseconds to plan each aggregate, so a query groups by field and has only a few.
 */
public final class FieldRows {

  /** The column with the place of a field in the list, from 0. No field has a space. */
  public static final String PLACE = "\"field place\"";

  public static final String VALUE = "\"field value\"";

  /** So that the groups of a query fit into memory. */
  private static final int AT_A_TIME = 250;

  private FieldRows() {}

  /** Of numbers. See {@link #ofExpressions}. */
  public static List<Relation> of(Relation messages, String kept, List<SchemaField> fields) {
    var columns = fields.stream().map(field -> DuckDb.quoteIdentifier(field.column())).toList();
    return ofExpressions(messages, kept, columns);
  }

  /**
   * The rows, in batches of fields; none without fields.
   *
   * @param kept the columns that each row has of its message, as SQL
   * @param values of one type, as SQL
   */
  public static List<Relation> ofExpressions(Relation messages, String kept, List<String> values) {
    return IntStream.iterate(0, from -> from < values.size(), from -> from + AT_A_TIME)
        .mapToObj(
            from -> {
              var to = Math.min(values.size(), from + AT_A_TIME);
              return messages.derive(
                  "SELECT * EXCLUDE (\"all values\"), unnest(range(%s, %s)) AS %s, unnest(\"all values\") AS %s FROM (SELECT %s, [%s] AS \"all values\" FROM %s)"
                      .formatted(
                          from,
                          to,
                          PLACE,
                          VALUE,
                          kept,
                          String.join(", ", values.subList(from, to)),
                          messages));
            })
        .toList();
  }
}
