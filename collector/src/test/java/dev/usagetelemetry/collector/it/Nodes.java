package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.BadInputs;
import dev.usagetelemetry.collector.store.Archive;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Makes messages of nodes with known ids, and finds these nodes in a store. */
final class Nodes {

  private static final String SOMEBODY = "509748ec-4892-8c90-a597-47cf24c7ab4c";

  private Nodes() {}

  static byte[] message(UUID node) {
    return BadInputs.GOOD.replace(SOMEBODY, node.toString()).getBytes(UTF_8);
  }

  /** Packs all days, and returns their nodes, including duplicates. */
  static List<UUID> packed(Path data) throws IOException, SQLException {
    var tomorrow = LocalDate.now(ZoneOffset.UTC).plusDays(1);
    new Archive(DataFolder.in(data), BUILT_IN).tidy(tomorrow, Period.ofYears(1));
    var nodes = new ArrayList<UUID>();
    try (var connection = DuckDb.inMemory(data.resolve(".scratch"));
        var statement = connection.createStatement();
        var rows =
            statement.executeQuery(
                "SELECT node FROM read_parquet("
                    + DuckDb.quoteLiteral(data)
                    + " || '/kafka/*.parquet')")) {
      while (rows.next()) {
        nodes.add(rows.getObject(1, UUID.class));
      }
    }
    return nodes;
  }
}
