package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Loads the figures into DuckDB tables, so that the command {@code query} can read them. */
final class FigureTables {

  private FigureTables() {}

  static void create(Connection connection, Figures figures) throws SQLException {
    var export = Exports.of(figures);

    for (var table : Exports.TABLES) {
      create(connection, table, export.rows(table));
    }
  }

  /**
   * Creates a table, and inserts all rows with one statement. A statement for each row would take
   * longer than computing the figures.
   */
  private static void create(Connection connection, Table table, List<Row> rows)
      throws SQLException {
    DuckDb.execute(connection, table.create());
    var cells =
        IntStream.rangeClosed(1, table.columns().size())
            .mapToObj("cells[%d]"::formatted)
            .collect(Collectors.joining(", "));
    var sql =
        "INSERT INTO %s SELECT %s FROM (SELECT unnest(from_json(?::JSON, '[[\"VARCHAR\"]]')) AS cells)"
            .formatted(table.name(), cells);
    try (var statement = connection.prepareStatement(sql)) {
      statement.setString(1, JsonMapper.shared().writeValueAsString(rows));
      statement.execute();
    }
  }
}
