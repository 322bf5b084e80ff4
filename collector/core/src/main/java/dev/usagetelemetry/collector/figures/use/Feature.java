package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.Eras;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A feature whose use is visible in a message.
 *
 * @param fields the fields of which any can show a use
 * @param word the value that means a use; empty for a count or a flag
 * @param isUsed an SQL condition that is true if a message shows a use, and NULL if the message
 *     lacks the fields
 */
public record Feature(List<SchemaField> fields, String word, String isUsed) {

  static Feature of(SchemaField count) {
    return new Feature(List.of(count), "", DuckDb.quoteIdentifier(count.column()) + " > 0");
  }

  public static Feature of(Product product, Deprecation deprecation) {
    var isUsed =
        deprecation.fields().stream()
            .map(SchemaField::column)
            .map(DuckDb::quoteIdentifier)
            .map(column ->
                deprecation.word().isEmpty()
                    ? "TRY_CAST(%s AS DOUBLE) > 0".formatted(column)
                    : column + "::VARCHAR = " + DuckDb.quoteLiteral(deprecation.word()))
            .collect(Collectors.joining(", ", "greatest(", ")"));
    return new Feature(
        deprecation.fields(), deprecation.word(), Eras.ifReportable(product, deprecation, isUsed));
  }
}
