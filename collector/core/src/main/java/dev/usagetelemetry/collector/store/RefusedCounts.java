package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Stores and reads how many messages of each product the collector refused. The counts are stored
 * as messages of a pseudo-product, so they pass through Kafka and OpenSearch, and expire with their
 * day.
 */
public final class RefusedCounts {
  /** The id of the pseudo-product under which the counts of refused messages are stored. */
  public static final String ID = "refused-requests";

  static final Product PRODUCT =
      Products.read(
          ID,
          """
          {"properties": {"product": {"type": "string"}, "refused": {"type": "integer"}}}
          """);

  private RefusedCounts() {}

  /** Returns a storable message that says that {@code count} messages of a product were refused. */
  public static StoredMessage message(String product, long count) {
    var body = JsonNodeFactory.instance.objectNode().put("product", product).put("refused", count);
    return new StoredMessage(ID, UUID.randomUUID(), body.toString());
  }

  /**
   * Returns the number of refused messages of a product, by day.
   *
   * @param files the Parquet files by product id, as {@link Archive#read} passes them
   */
  public static Map<LocalDate, Long> of(
      Connection connection, String product, Map<String, List<Path>> files) throws SQLException {
    var counts = new TreeMap<LocalDate, Long>();
    var own = files.getOrDefault(ID, List.of());
    if (!own.isEmpty()) {
      var sql =
          "SELECT day, sum(refused) FROM %s WHERE product = %s GROUP BY day"
              .formatted(DuckDb.messages(own), DuckDb.quoteLiteral(product));
      for (var row : Rows.of(connection, sql)) {
        counts.put(LocalDate.parse(String.valueOf(row.get(0))), Rows.number(row.get(1)));
      }
    }
    return counts;
  }
}
