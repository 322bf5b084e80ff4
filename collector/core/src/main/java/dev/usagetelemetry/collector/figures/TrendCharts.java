package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Cell;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The charts over time: nodes per day, and their versions. */
final class TrendCharts {

  private final Connection connection;
  private final Product product;
  private final PublicationPolicy policy;

  TrendCharts(Connection connection, Product product, PublicationPolicy policy) {
    this.connection = connection;
    this.product = product;
    this.policy = policy;
  }

  Chart nodes() throws SQLException {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var row : Rows.of(connection, "SELECT day, count(*) FROM days GROUP BY 1 ORDER BY 1")) {
      var nodes = Rows.number(row.get(1));
      var told = new ArrayList<@Nullable Object>();
      told.add(String.valueOf(row.get(0)));
      told.add(policy.threshold().shown(nodes));
      rows.add(told);
    }
    var what =
        product.hasNodes()
            ? "How many nodes reported each day."
            : "How many messages arrived each day. A restarted server reports again.";
    return new Chart("nodes", "Nodes per day", what, Kind.LINE, List.of("day", "nodes"), rows);
  }

  static Chart versions(VersionCounts versions) {
    var names = versions.names();
    var rows = new ArrayList<List<@Nullable Object>>();
    versions
        .days()
        .forEach(
            (day, cells) -> {
              var row = new ArrayList<@Nullable Object>();
              row.add(day.toString());
              names.forEach(name -> row.add(Cell.shown(cells, name)));
              rows.add(row);
            });
    var header = new ArrayList<>(List.of("day"));
    header.addAll(names);
    return new Chart(
        "versions",
        "Versions over time",
        "Which versions the nodes ran each day, tests included. Rare versions are in \"other\".",
        Kind.STACK,
        header,
        rows);
  }
}
