package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Puts the figures into tables. */
final class FigureTables {

  private FigureTables() {}

  static void create(Connection connection, Figures figures) throws SQLException {
    var export = Exports.of(figures);
    // One transaction, since a page has thousands of rows.
    connection.setAutoCommit(false);
    for (var table : Exports.TABLES) {
      create(connection, table, export.rows(table));
    }
    connection.commit();
    connection.setAutoCommit(true);
  }

  private static void create(Connection connection, Table table, List<Row> rows)
      throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(table.create());
    }
    var places = "?, ".repeat(table.columns().size() - 1) + "?";
    try (var statement =
        connection.prepareStatement("INSERT INTO %s VALUES (%s)".formatted(table.name(), places))) {
      for (var row : rows) {
        var values = row.values();
        for (var at = 0; at < values.size(); at++) {
          statement.setObject(at + 1, values.get(at));
        }
        statement.execute();
      }
    }
  }
}
