package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/**
 * All that is in a data folder, as text to search. Days are compressed, so it also has their rows.
 */
public final class FolderText {
  private FolderText() {}

  public static String of(Path folder) throws IOException, SQLException {
    var text = new StringBuilder();
    try (var files = Files.walk(folder);
        var connection = DuckDb.inMemory(folder.resolveSibling("spill"))) {
      // Windows lets nobody read a locked file, and those are empty.
      for (var file :
          files.filter(each -> Files.isRegularFile(each) && each.toFile().length() > 0).toList()) {
        text.append(Files.readString(file, StandardCharsets.ISO_8859_1).replace("\0", ""));
        if (file.toString().endsWith(".parquet")) {
          text.append(
              Rows.of(
                  connection,
                  "SELECT to_json(t)::VARCHAR FROM %s t"
                      .formatted(DuckDb.messages(List.of(file)))));
        } else if (file.toString().endsWith(".duckdb")) {
          try (var day = DuckDb.readOnly(file, folder.resolveSibling("spill"))) {
            text.append(Rows.of(day, "FROM messages"));
          }
        }
      }
    }
    return text.toString();
  }
}
