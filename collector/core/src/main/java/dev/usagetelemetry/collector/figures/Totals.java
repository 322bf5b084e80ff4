package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Total;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.schema.Unit;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Sum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The sums of the counts of a day. */
final class Totals {

  private static final int COLUMNS = RoundedSum.COLUMNS + Sum.COLUMNS;

  private final Map<String, Total> byField = new LinkedHashMap<>();
  private final Map<String, Unit> units = new HashMap<>();

  /** Reads the nodes once for all fields. */
  Totals(NodesOfDay nodes, List<SchemaField> fields, NodeIdentity identity, Threshold threshold)
      throws SQLException {
    var counts = fields.stream().filter(Totals::addsUp).toList();
    if (counts.isEmpty()) {
      return;
    }
    var rounding = new Rounding("\"is coarse\"");
    var columns = new ArrayList<String>();
    // Only peers that know their number share an installation equally.
    columns.add("avg((\"min share\" = \"max share\" AND \"max share\" > 0)::INTEGER) >= 0.9");
    for (var field : counts) {
      var count = DuckDb.quoteIdentifier(field.column());
      columns.add(RoundedSum.sql(count, UnaryOperator.identity(), rounding));
      // A client has no share, so it does not contribute to the sum over installations.
      columns.add(Sum.sql(count + " * \"max share\""));
    }
    var sql =
        "SELECT %s FROM (SELECT *, %s AS %s, %s::DOUBLE AS \"min share\", %s::DOUBLE AS \"max share\" FROM %s)"
            .formatted(
                String.join(", ", columns),
                identity.rounding().isCoarse(),
                rounding.isCoarse(),
                identity.share().least(),
                identity.share().most(),
                nodes.messages());
    var row = Rows.of(nodes.messages().connection(), sql).get(0);
    for (var number = 0; number < counts.size(); number++) {
      var at = 1 + number * COLUMNS;
      var weighted = Boolean.TRUE.equals(row.get(0)) ? Sum.of(row, at + RoundedSum.COLUMNS) : null;
      add(counts.get(number), RoundedSum.of(row, at), weighted, threshold);
    }
  }

  /** Times are settings and ages. Coarse messages cap the figures of the machine. */
  static boolean addsUp(SchemaField field) {
    return field.kind() == SchemaField.Kind.SIZE
        && field.meaning() == Meaning.COUNT
        && (field.unit() == Unit.NONE || field.unit() == Unit.BYTES)
        && !field.path().get(0).equals("environment");
  }

  private void add(SchemaField field, RoundedSum sum, @Nullable Sum weighted, Threshold threshold) {
    var overNodes = sum.atLeast(threshold);
    if (overNodes != null) {
      var once = weighted == null ? null : weighted.figure(threshold);
      byField.put(
          field.column(),
          new Total(
              field.column(),
              "",
              overNodes,
              sum.atMost(threshold),
              overNodes.equals(once) ? null : once));
      units.put(field.column(), field.unit());
    }
  }

  /** Those of the fields that these charts show. */
  List<Total> of(List<Chart> charts) {
    return charts.stream()
        .flatMap(chart -> Optional.ofNullable(byField.get(chart.id())).stream())
        .toList();
  }

  /** A sentence; empty if the field has no total, or if it is hidden. */
  String words(String field) {
    var total = byField.get(field);
    if (total == null) {
      return "";
    }
    var unit = units.getOrDefault(field, Unit.NONE);
    var words = "Sum over nodes: " + total.overNodes().toString(unit);
    var atMost = total.atMost();
    var once = total.overInstallations();
    return words
        + (atMost == null ? "" : " to " + atMost.toString(unit))
        + (once == null
            ? ""
            : "; counting each cluster once, with the mean of its nodes: " + once.toString(unit));
  }
}
