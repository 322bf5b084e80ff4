package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Identifies a Parquet column by field and type. If a file has one field with two types, the second
 * column gets a number, as in {@code tls#2}.
 *
 * @param sentAs the field's JSON path, joined with dots
 * @param type the DuckDB type
 */
public record StoredColumn(String sentAs, String type) {
  static StoredColumn of(List<String> path, Kind kind) {
    return new StoredColumn(
        String.join(".", path), kind == Kind.TIME_SPAN ? "BIGINT" : typeInMessage(path, kind));
  }

  static String typeInMessage(List<String> path, Kind kind) {
    return kind == Kind.MAP && path.equals(List.of("gossip")) ? "MAP(UUID, VARCHAR)" : kind.type();
  }

  /** Returns the columns of a Parquet file, each with the name that it has in that file. */
  public static Map<StoredColumn, String> in(Connection connection, Path file) throws SQLException {
    var columns = new LinkedHashMap<StoredColumn, String>();
    DuckDb.columns(connection, DuckDb.messages(List.of(file)))
        .forEach((name, type) -> columns.put(new StoredColumn(sentAs(name), type), name));
    return columns;
  }

  /** Returns the field's dotted path for a column name, by removing a suffix such as {@code #2}. */
  public static String sentAs(String name) {
    return name.indexOf('#') < 0 ? name : name.replaceFirst("#\\d+$", "");
  }

  /**
   * Returns this column's name, with a suffix such as {@code #2} if it is in {@code taken}, and
   * adds the result to that set.
   */
  String takeName(Set<String> taken) {
    var name = sentAs;
    for (var number = 2; !taken.add(name); number++) {
      name = sentAs + "#" + number;
    }
    return name;
  }
}
