package dev.usagetelemetry.collector.store;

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
 * How many messages of a product were refused. The counts are stored like the messages of a
 * product, so they pass through Kafka and OpenSearch, and expire with their day.
 */
public final class RefusedCounts {
  /** In place of the id of a product. */
  public static final String ID = "refused-requests";

  static final Product PRODUCT =
      Products.read(
          ID,
          """
      {"properties": {"product": {"type": "string"}, "refused": {"type": "integer"}}}
      """);

  private RefusedCounts() {}

  /** A count, ready to be stored. */
  public static StoredMessage message(String product, long count) {
    var body = JsonNodeFactory.instance.objectNode().put("product", product).put("refused", count);
    return new StoredMessage(ID, UUID.randomUUID(), body.toString());
  }

  /**
   * The counts of a product, by day.
   *
   * @param files as {@link Archive#read} gives them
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
