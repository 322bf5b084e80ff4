package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.schema.Unit;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Sum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sums of the counts of a day. */
public final class Totals {

  private record Summed(int place, boolean arePeers, RoundedSum sum, Sum weighted) {}

  private final Map<String, Total> byField = new LinkedHashMap<>();
  private final Map<String, Unit> units = new HashMap<>();

  public Totals(
      NodesOfDay nodes, List<SchemaField> fields, NodeIdentity identity, Threshold threshold)
      throws SQLException {
    var counts = fields.stream().filter(Totals::addsUp).toList();
    var kept =
        "%s AS coarse, %s::DOUBLE AS min_share, %s::DOUBLE AS max_share"
            .formatted(
                identity.rounding().isCoarse(), identity.share().least(), identity.share().most());
    var columns =
        String.join(
            ", ",
            FieldRows.PLACE,
            // Only peers that know their number share an installation equally.
            "avg((min_share = max_share AND max_share > 0)::INTEGER) >= 0.9",
            RoundedSum.sql(FieldRows.VALUE, UnaryOperator.identity(), new Rounding("coarse")),
            // A client has no share, so it does not contribute to the sum over installations.
            Sum.sql(FieldRows.VALUE + " * max_share"));
    for (var batch : FieldRows.of(nodes.messages(), kept, counts)) {
      for (var row : Records.of(Summed.class, batch, columns, "GROUP BY 1")) {
        add(counts.get(row.place()), row.sum(), row.arePeers() ? row.weighted() : null, threshold);
      }
    }
  }

  /** Times are settings and ages. Coarse messages cap the figures of the machine. */
  public static boolean addsUp(SchemaField field) {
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

  /** Those of the fields that these charts show, and of some more. */
  public List<Total> of(List<Chart> charts, List<String> more) {
    return Stream.concat(charts.stream().map(Chart::id), more.stream())
        .distinct()
        .flatMap(field -> of(field).stream())
        .toList();
  }

  /** Empty if the field has no total, or if it is hidden. */
  public Optional<Total> of(String field) {
    return Optional.ofNullable(byField.get(field));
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
