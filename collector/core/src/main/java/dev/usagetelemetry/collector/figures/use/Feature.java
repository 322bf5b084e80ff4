package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Eras;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Something that a server may use.
 *
 * @param fields any of which shows a use
 * @param word the value that does so; empty for a count or a flag
 * @param isUsed whether a message shows a use, as SQL; NULL if it cannot tell
 */
public record Feature(List<SchemaField> fields, String word, String isUsed) {

  /** A count of uses. */
  static Feature of(SchemaField count) {
    return new Feature(List.of(count), "", DuckDb.quoteIdentifier(count.column()) + " > 0");
  }

  public static Feature of(Product product, Deprecation deprecation) {
    var isUsed =
        deprecation.fields().stream()
            .map(SchemaField::column)
            .map(DuckDb::quoteIdentifier)
            .map(
                column ->
                    deprecation.word().isEmpty()
                        ? "TRY_CAST(%s AS DOUBLE) > 0".formatted(column)
                        : column + "::VARCHAR = " + DuckDb.quoteLiteral(deprecation.word()))
            .collect(Collectors.joining(", ", "greatest(", ")"));
    return new Feature(
        deprecation.fields(), deprecation.word(), Eras.ifReportable(product, deprecation, isUsed));
  }
}
