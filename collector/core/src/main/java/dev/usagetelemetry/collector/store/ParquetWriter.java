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

/** Writes the messages of a day as Parquet: one row for each of {@link MergedMessages}. */
final class ParquetWriter {

  private static final String ROWS =
      """
      WITH newest AS (%s)
      FROM (SELECT DATE %s AS day, node, %s FROM newest %s) %s
      """;

  private static final String COPY =
      """
      COPY (%s) TO %s (FORMAT parquet, COMPRESSION zstd, COMPRESSION_LEVEL %d, ROW_GROUP_SIZE %d,
        KV_METADATA {format: '2'})
      """;

  /** After a late message, or if the clock was set back, the day already has rows. */
  private static final String OLDER = "UNION ALL BY NAME FROM %s ANTI JOIN %s USING (node)";

  /** Levels of zstd, for a file that is kept and for a copy that is soon written again. */
  private static final int SMALL = 9;

  private static final int FAST = 1;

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
    try (var connection = DayFile.repairAndRead(data.openDay(day), data.scratch())) {
      for (var id : products(connection, Rows.Range.of(connection, "messages"))) {
        var product = find(id);
        if (product.isPresent()) {
          var packed = data.packedDay(id, day);
          write(
              connection,
              product.get(),
              day,
              Rows.Range.of(connection, "messages"),
              packed,
              packed);
        } else {
          unknown.add(id);
        }
      }
      TopicPosition.of(connection).keepIn(data);
    }
    if (unknown.isEmpty()) {
      data.removeOpenDay(day);
    }
    return unknown;
  }

  /** The products that have messages in a day's file. */
  static List<String> products(Connection connection, Rows.Range range) throws SQLException {
    var ids = new ArrayList<String>();
    try (var statement = connection.createStatement();
        var rows =
            statement.executeQuery(
                "SELECT DISTINCT product FROM messages WHERE "
                    + range.condition()
                    + " ORDER BY 1")) {
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
    }
    return ids;
  }

  Optional<Product> find(String id) {
    return id.equals(RefusedCounts.ID) ? Optional.of(RefusedCounts.PRODUCT) : products.find(id);
  }

  /**
   * Merges some messages of a product into the rows of their day.
   *
   * @param rows the file with those rows; it need not exist
   * @param to the file to write or replace
   */
  void write(
      Connection connection, Product product, LocalDate day, Rows.Range range, Path rows, Path to)
      throws SQLException, IOException {
    var older = Optional.of(rows).filter(Files::exists);
    var isOwn = "product = " + DuckDb.quoteLiteral(product.id());
    var messages =
        "(SELECT node, body, rowid AS place FROM messages WHERE %s AND %s)"
            .formatted(isOwn, range.condition());
    var shape = Shape.of(product);
    var merged = MergedMessages.of(connection, product, messages, older, shape::addKeys);
    Rows.visit(
        connection,
        "messages",
        "body",
        isOwn,
        range,
        row -> shape.addKeys(StoredJson.parse(row.getString(1))));
    var columns = new Columns(shape);
    // Rows with many columns are too large to sort, so their messages are sorted instead.
    var isWide = columns.count() > DuckDb.MANY_COLUMNS;
    var hasClusters =
        older.isEmpty()
            && product
                .field("gossip")
                .filter(field -> field.kind() == SchemaField.Kind.MAP)
                .isPresent();
    var query =
        ROWS.formatted(
            columns.parsed("FROM (%s) %s".formatted(merged, isWide ? "ORDER BY node" : "")),
            DuckDb.quoteLiteral(day),
            columns.select(older.isPresent() ? StoredColumn.in(connection, rows) : Map.of()),
            older.isPresent()
                ? OLDER.formatted(MergedMessages.rows(connection, rows), messages)
                : "",
            isWide ? "" : "ORDER BY " + (hasClusters ? BY_CLUSTER : "node"));
    var incomplete =
        Files.createTempFile(Files.createDirectories(data.scratch()), product.id(), ".parquet");
    try {
      write(
          connection,
          query,
          columns.count(),
          to.startsWith(data.scratch()) ? FAST : SMALL,
          incomplete);
      DurableFile.move(incomplete, to);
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
        SMALL,
        file);
  }

  private static void write(Connection connection, String query, int columns, int level, Path file)
      throws SQLException {
    var inAGroup =
        columns > DuckDb.MANY_COLUMNS ? CELLS_IN_A_WIDE_GROUP / columns : ROWS_IN_A_GROUP;
    try (var statement = connection.createStatement()) {
      statement.execute(COPY.formatted(query, DuckDb.quoteLiteral(file), level, inAGroup));
    }
  }
}
