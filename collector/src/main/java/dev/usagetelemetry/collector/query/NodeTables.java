package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DuckDb;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shows the messages as tables: one for each product, and one for all. */
final class NodeTables {

  /** The field behind each column of the table of all nodes. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "version", "version",
          "java", "environment.javaVersion",
          "operating_system", "environment.operatingSystem",
          "processor", "environment.processorArchitecture",
          "cores", "environment.coreCount",
          "memory", "environment.totalMemory",
          "container", "environment.isContainer",
          "kubernetes", "environment.isKubernetes");

  private NodeTables() {}

  /**
   * Creates them.
   *
   * @param files Parquet files of each product
   */
  static void create(Connection connection, Products products, Map<String, List<Path>> files)
      throws SQLException {
    var parts = new ArrayList<String>();
    try (var statement = connection.createStatement()) {
      for (var entry : files.entrySet()) {
        var product = products.find(entry.getKey());
        if (product.isPresent()) {
          var view = DuckDb.quoteIdentifier(entry.getKey());
          statement.execute(
              "CREATE VIEW %s AS FROM %s".formatted(view, DuckDb.messages(entry.getValue())));
          parts.add(part(product.get(), view, DuckDb.columns(connection, view).keySet()));
        }
      }
      if (parts.isEmpty()) {
        statement.execute(Table.NODES.create());
      } else {
        statement.execute("CREATE VIEW nodes AS " + String.join(" UNION ALL ", parts));
      }
    }
  }

  private static String part(Product product, String view, Set<String> present) {
    var size = NodeIdentity.of(product, present).size();
    var columns = new ArrayList<String>();
    for (var column : Table.NODES.columns()) {
      var value =
          switch (column.name()) {
            case "product" -> DuckDb.quoteLiteral(product.id());
            case "day", "node" -> column.name();
            case "uptime_days" -> present.contains("uptime") ? "uptime / 86400.0" : "NULL";
            case "cluster_size" -> size;
            case "installations" -> "1.0 / " + size;
            default -> field(FIELDS.getOrDefault(column.name(), ""), present);
          };
      columns.add("CAST(%s AS %s) AS %s".formatted(value, column.type(), column.name()));
    }
    return "SELECT %s FROM %s".formatted(String.join(", ", columns), view);
  }

  private static String field(String name, Set<String> present) {
    return present.contains(name) ? DuckDb.quoteIdentifier(name) : "NULL";
  }
}
