package dev.usagetelemetry.collector.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a query and returns its rows. */
public final class Rows {

  private Rows() {}

  public static List<List<@Nullable Object>> of(Connection connection, String sql)
      throws SQLException {
    var rows = new ArrayList<List<@Nullable Object>>();
    try (var statement = connection.createStatement();
        var answer = statement.executeQuery(sql)) {
      var width = answer.getMetaData().getColumnCount();
      while (answer.next()) {
        var row = new ArrayList<@Nullable Object>();
        for (var column = 1; column <= width; column++) {
          row.add(answer.getObject(column));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  public static long number(@Nullable Object value) {
    return value instanceof Number number ? number.longValue() : 0;
  }

  public static double real(@Nullable Object value) {
    return value instanceof Number number ? number.doubleValue() : 0;
  }
}
