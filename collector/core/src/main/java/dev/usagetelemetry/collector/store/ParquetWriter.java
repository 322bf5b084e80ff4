package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the messages of a day as Parquet: one row per node, with {@link LastMessages}. */
final class ParquetWriter {

  /**
   * If the clock was set back, the day already has a Parquet file. New rows count before its rows.
   */
  private static final String ROWS =
      """
      WITH newest AS (%s), rows AS (SELECT DATE %s AS day, node, %s FROM newest)
      FROM (SELECT * FROM rows %s) %s
      """;

  private static final String COPY =
      """
      COPY (%s) TO %s (FORMAT parquet, COMPRESSION zstd, COMPRESSION_LEVEL 9, ROW_GROUP_SIZE %d,
        KV_METADATA {format: '1'})
      """;

  private static final String OLDER =
      "UNION ALL BY NAME SELECT * FROM read_parquet(%s) WHERE node NOT IN (SELECT node FROM rows)";

  /** The members of a cluster list the same ids, which take far less space side by side. */
  private static final String BY_CLUSTER = "list_min(map_keys(gossip)), node";

  private static final int ROWS_IN_A_GROUP = 122_880;

  /** A group of rows is written from memory. */
  private static final int CELLS_IN_A_WIDE_GROUP = 4_000_000;

  private final DataFolder data;
  private final Products products;

  ParquetWriter(DataFolder data, Products products) {
    this.data = data;
    this.products = products;
  }

  /**
   * Packs a day that is over and removes its file; if anything fails, the file stays.
   *
   * @return the products that could not be packed, since they have no schema
   */
  List<String> pack(LocalDate day) throws SQLException, IOException {
    var unknown = new ArrayList<String>();
    try (var connection = DayFile.read(data.openDay(day), data.scratch())) {
      for (var id : products(connection)) {
        var product = find(id);
        if (product.isPresent()) {
          var packed = data.packedDay(id, day);
          write(connection, product.get(), day, packed);
        } else {
          unknown.add(id);
        }
      }
    }
    if (unknown.isEmpty()) {
      data.removeOpenDay(day);
    }
    return unknown;
  }

  /** Copies a day that is not packed yet to Parquet, only for reading: a file for each product. */
  Map<String, Path> copy(Connection connection, LocalDate day, Path to)
      throws SQLException, IOException {
    var files = new TreeMap<String, Path>();
    for (var id : products(connection)) {
      var product = find(id);
      if (product.isPresent()) {
        var file = to.resolve(id).resolve(day + ".parquet");
        write(connection, product.get(), day, file);
        files.put(id, file);
      }
    }
    return files;
  }

  /** The products that have messages in a day's file. */
  static List<String> products(Connection connection) throws SQLException {
    var ids = new ArrayList<String>();
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT DISTINCT product FROM messages ORDER BY 1")) {
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
    }
    return ids;
  }

  Optional<Product> find(String id) {
    return id.equals(RefusedCounts.ID) ? Optional.of(RefusedCounts.PRODUCT) : products.find(id);
  }

  private void write(Connection connection, Product product, LocalDate day, Path file)
      throws SQLException, IOException {

    Files.createDirectories(data.scratch());
    var incomplete = Files.createTempFile(data.scratch(), product.id(), ".parquet");
    try {
      var existing = data.packedDay(product.id(), day);
      var hasOlder = Files.exists(existing);
      var older = hasOlder ? OLDER.formatted(DuckDb.quoteLiteral(existing)) : "";
      var columns = new Columns(Shape.of(connection, product));
      // Rows with many columns are too large to sort, so their messages are sorted instead.
      var isWide = columns.count() > DuckDb.MANY_COLUMNS;
      var order =
          !hasOlder
                  && product
                      .field("gossip")
                      .filter(field -> field.kind() == SchemaField.Kind.MAP)
                      .isPresent()
              ? BY_CLUSTER
              : "node";
      var rows =
          ROWS.formatted(
              columns.parsed(
                  "FROM (%s) %s"
                      .formatted(LastMessages.of(product), isWide ? "ORDER BY node" : "")),
              DuckDb.quoteLiteral(day),
              columns.select(hasOlder ? StoredColumn.in(connection, existing) : Map.of()),
              older,
              isWide ? "" : "ORDER BY " + order);
      write(connection, rows, columns.count(), incomplete);
      DurableFile.move(incomplete, file);
    } finally {
      Files.deleteIfExists(incomplete);
    }
  }

  /** Writes some columns of some rows in the format of a packed day. */
  static void write(Connection connection, List<String> columns, String from, Path file)
      throws SQLException {
    write(
        connection,
        "SELECT %s FROM %s".formatted(String.join(", ", columns), from),
        columns.size(),
        file);
  }

  private static void write(Connection connection, String query, int columns, Path file)
      throws SQLException {
    var inAGroup =
        columns > DuckDb.MANY_COLUMNS ? CELLS_IN_A_WIDE_GROUP / columns : ROWS_IN_A_GROUP;
    try (var statement = connection.createStatement()) {
      statement.execute(COPY.formatted(query, DuckDb.quoteLiteral(file), inAGroup));
    }
  }
}
