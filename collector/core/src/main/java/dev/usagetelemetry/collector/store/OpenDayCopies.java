package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.folder.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Maintains temporary Parquet copies of the days that are still in DuckDB files, because the page's
 * queries read only Parquet. A copy is reused, so that an update converts only the new messages.
 */
final class OpenDayCopies {

  /**
   * The temporary Parquet copy of one day.
   *
   * @param rows the number of rows of the day's DuckDB file that were copied
   * @param source a stamp of the last copied row and of the day's permanent Parquet files, which
   *     reveals that the copy is outdated
   * @param files the copy's files, by product id
   */
  private record Copy(long rows, String source, Map<String, Path> files) {}

  private final DataFolder data;
  private final ParquetWriter writer;
  private final Map<LocalDate, Copy> copies = new HashMap<>();

  OpenDayCopies(DataFolder data, ParquetWriter writer) {
    this.data = data;
    this.writer = writer;
  }

  /**
   * Brings the temporary Parquet copy of a day up to date, and returns its files by product id.
   *
   * @param unknown is called with the id of each product that is skipped for lack of a schema
   */
  Map<String, Path> of(Connection connection, LocalDate day, Consumer<String> unknown)
      throws SQLException, IOException {
    var before = copies.remove(day);
    if (before == null
        || !before.source().equals(source(connection, day, before.rows()))
        || !before.files().values().stream().allMatch(Files::exists)) {
      before = new Copy(0, "", Map.of());
    }
    var range = new Rows.Range(before.rows(), Rows.Range.of(connection, "messages").to());
    var files = new TreeMap<>(before.files());
    for (var id : ParquetWriter.products(connection, range)) {
      var product = writer.find(id);
      if (product.isPresent()) {
        var file = data.scratch().resolve(DataFolder.COPIES).resolve(id).resolve(day + ".parquet");
        writer.write(
            connection,
            product.get(),
            day,
            range,
            files.getOrDefault(id, data.packedDay(id, day)),
            file);
        files.put(id, file);
      } else {
        unknown.accept(id);
      }
    }
    copies.put(day, new Copy(range.to(), source(connection, day, range.to()), files));
    return files;
  }

  private String source(Connection connection, LocalDate day, long rows)
      throws SQLException, IOException {
    var last =
        Rows.of(connection, "SELECT node, md5(body) FROM messages WHERE rowid = " + (rows - 1));
    var source = new StringBuilder(last.toString());
    for (var product : data.products()) {
      var packed = data.packedDay(product, day).toFile();
      if (packed.exists()) {
        source.append(List.of(product, packed.length(), packed.lastModified()));
      }
    }
    return source.toString();
  }

  /** Removes the Parquet copies of the days that no longer have a DuckDB file. */
  void removeOutdated() throws IOException {
    var open = data.openDays();
    copies.keySet().retainAll(open);
    for (var product : DataFolder.list(data.scratch().resolve(DataFolder.COPIES))) {
      for (var file : DataFolder.list(product)) {
        if (open.stream().noneMatch(day -> file.endsWith(day + ".parquet"))) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
