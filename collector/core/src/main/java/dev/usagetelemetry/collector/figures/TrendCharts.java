package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The charts over time: nodes per day, and their versions. */
final class TrendCharts {

  private TrendCharts() {}

  static Chart nodes(Relation messages, Product product, Threshold threshold) throws SQLException {
    var rows = new ArrayList<Row>();
    for (var row : messages.select("day, count(*)", "GROUP BY 1 ORDER BY 1")) {
      rows.add(
          Row.named(String.valueOf(row.get(0))).with(threshold.count(Rows.number(row.get(1)))));
    }
    var what =
        product.hasNodes()
            ? "How many nodes reported each day."
            : "How many messages arrived each day. A restarted server reports again.";
    return new Chart("nodes", "Nodes per day", what, Kind.LINE, List.of("day", "nodes"), rows);
  }

  static Chart versions(VersionCounts versions) {
    var names = versions.names();
    var rows = new ArrayList<Row>();
    for (var day : versions.days()) {
      var row = Row.named(day.toString());
      for (var name : names) {
        row = row.with(versions.on(day).count(name));
      }
      rows.add(row);
    }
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
