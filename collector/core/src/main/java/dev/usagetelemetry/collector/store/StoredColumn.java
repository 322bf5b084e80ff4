package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A column of a packed day: the values of one type that were sent under one name. If a file needs a
 * name twice, the second column has a number, as in {@code tls#2}.
 *
 * @param sentAs the keys in a message, with dots between them
 * @param type DuckDB's
 */
record StoredColumn(String sentAs, String type) {
  static StoredColumn of(List<String> path, Kind kind) {
    return new StoredColumn(
        String.join(".", path), kind == Kind.TIME_SPAN ? "BIGINT" : typeInAMessage(path, kind));
  }

  static String typeInAMessage(List<String> path, Kind kind) {
    return kind == Kind.MAP && path.equals(List.of("gossip")) ? "MAP(UUID, VARCHAR)" : kind.type();
  }

  /** The columns of a file, with their names there. */
  static Map<StoredColumn, String> in(Connection connection, Path file) throws SQLException {
    var columns = new LinkedHashMap<StoredColumn, String>();
    DuckDb.columns(connection, DuckDb.messages(List.of(file)))
        .forEach((name, type) -> columns.put(new StoredColumn(sentAs(name), type), name));
    return columns;
  }

  /** The keys of a column in a message, from its name in a file. */
  static String sentAs(String name) {
    return name.indexOf('#') < 0 ? name : name.replaceFirst("#\\d+$", "");
  }

  /** Takes a name that is not taken yet. */
  String takeName(Set<String> taken) {
    var name = sentAs;
    for (var number = 2; !taken.add(name); number++) {
      name = sentAs + "#" + number;
    }
    return name;
  }
}
