package dev.usagetelemetry.collector.figures.use;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.RecentMessages;
import dev.usagetelemetry.collector.figures.days.UseRate;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.Records;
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

/** The sums of some counts on each of the last days, without tests; of uses, their rates. */
public final class DailySums {

  private record Summed(LocalDate day, int place, double installations, RoundedSum sum) {}

  private final Map<LocalDate, Map<SchemaField, RoundedSum>> days = new TreeMap<>();

  /** Reads only these fields. */
  DailySums(
      RecentMessages recent,
      List<SchemaField> fields,
      NodeIdentity identity,
      InstallationCounts counts)
      throws SQLException {
    // Shares read the members of each cluster, which is slow, and lasting ids need no factor.
    var share = counts.estimates().areNamed() ? "0" : identity.share().most();
    var kept =
        "day, \"countedFor\", %s AS share, %s AS coarse"
            .formatted(share, identity.rounding().isCoarse());
    for (var alike : fields.stream().collect(groupingBy(SchemaField::meaning)).values()) {
      var sum =
          RoundedSum.sql(
              FieldRows.VALUE,
              count -> alike.get(0).meaning() == Meaning.USES ? UseRate.of(count) : count,
              new Rounding("coarse"));
      var columns = "day, %s, sum(share), %s".formatted(FieldRows.PLACE, sum);
      for (var batch : FieldRows.of(recent.messages(), kept, alike)) {
        for (var row : Records.of(Summed.class, batch, columns, "GROUP BY 1, 2")) {
          days.computeIfAbsent(row.day(), none -> new HashMap<>())
              .put(
                  alike.get(row.place()),
                  row.sum().times(factor(counts, row.day(), row.installations())));
        }
      }
    }
  }

  /**
   * Without lasting ids, a server that has just restarted is left out like a test. The estimate of
   * installations knows how many those are, and they are taken to be like the others.
   *
   * @param counted the installations that the day's rows add up to
   */
  public static double factor(InstallationCounts counts, LocalDate day, double counted) {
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
