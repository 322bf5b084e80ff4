package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The sums of some counts on each of the last days, without tests; of uses, their rates. */
final class DailySums {

  private final Map<LocalDate, Map<SchemaField, RoundedSum>> days = new TreeMap<>();

  /** Reads only these fields. */
  DailySums(
      RecentMessages recent,
      List<SchemaField> fields,
      NodeIdentity identity,
      InstallationCounts counts)
      throws SQLException {
    var sums =
        fields.stream()
            .map(field -> sql(field, identity.rounding()))
            .collect(Collectors.joining(", "));
    // Shares read the members of each cluster, which is slow, and lasting ids need no factor.
    var share = counts.estimates().areNamed() ? "0" : identity.share().most();
    for (var row :
        recent.messages().select("day, sum(%s), %s".formatted(share, sums), "GROUP BY 1")) {
      var day = LocalDate.parse(String.valueOf(row.get(0)));
      var factor = factor(counts, day, Rows.real(row.get(1)));
      var ofDay = new HashMap<SchemaField, RoundedSum>();
      for (var at = 0; at < fields.size(); at++) {
        ofDay.put(fields.get(at), RoundedSum.of(row, 2 + at * RoundedSum.COLUMNS).times(factor));
      }
      days.put(day, ofDay);
    }
  }

  private static String sql(SchemaField field, Rounding rounding) {
    return RoundedSum.sql(
        DuckDb.quoteIdentifier(field.column()),
        count -> field.meaning() == Meaning.USES ? UseRate.of(count) : count,
        rounding);
  }

  /**
   * Without lasting ids, a server that has just restarted is left out like a test. The estimate of
   * installations knows how many those are, and they are taken to be like the others.
   *
   * @param counted the installations that the day's rows add up to
   */
  private static double factor(InstallationCounts counts, LocalDate day, double counted) {
    var estimated = counts.estimates().in(DaySpan.day(day), counts.counted()).atMost();
    return counted < 1 || Math.abs(estimated - counted) < 1 ? 1 : estimated / counted;
  }

  Optional<RoundedSum> on(LocalDate day, SchemaField field) {
    return Optional.ofNullable(days.getOrDefault(day, Map.of()).get(field));
  }

  /** A row for each day, with a number for each field; none if all are hidden. */
  List<Row> rows(List<SchemaField> fields, Threshold threshold) {
    var rows = new ArrayList<Row>();
    for (var day : days.keySet()) {
      var row = Row.named(day.toString());
      for (var field : fields) {
        row = row.with(on(day, field).map(sum -> sum.atLeast(threshold)).orElse(null));
      }
      // The days before a field was introduced say nothing.
      if (!rows.isEmpty() || row.hasFigure()) {
        rows.add(row);
      }
    }
    return rows;
  }
}
