package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.PackedDays;
import dev.usagetelemetry.collector.store.ServiceColumns;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates a view of stored messages with all columns that the queries about nodes and installations
 * need.
 */
public final class MessageView {

  /**
   * The columns that every view of messages must have, with their SQL types. A third party's schema
   * may lack a field, and most days lack the collector's own columns.
   */
  private static final Map<String, String> NEEDED =
      Map.of(
          "version",
          "VARCHAR",
          "uptime",
          "BIGINT",
          SchemaField.COUNTED_FOR,
          "BIGINT",
          SchemaField.UNKNOWN,
          "VARCHAR[]",
          ServiceColumns.SERVICE,
          "VARCHAR");

  private MessageView() {}

  /**
   * Returns a view of the given Parquet files. A required column that is missing or has the wrong
   * type is filled with NULL.
   */
  public static Relation of(Connection connection, Product product, List<Path> files)
      throws SQLException {
    var messages = PackedDays.of(connection, product, files);
    var types = DuckDb.columns(connection, messages);
    var columns = new ArrayList<String>();
    types.forEach((column, type) -> {
      if (NEEDED.getOrDefault(column, type).equals(type)) {
        columns.add(DuckDb.quoteIdentifier(column));
      }
    });
    NEEDED.forEach((column, type) -> {
      if (!type.equals(types.get(column))) {
        columns.add("NULL::%s AS %s".formatted(type, column));
      }
    });
    return Relation.of(connection, "SELECT " + String.join(", ", columns) + " FROM " + messages);
  }
}
