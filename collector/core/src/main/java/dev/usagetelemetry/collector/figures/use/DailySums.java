package dev.usagetelemetry.collector.figures.use;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.UseRate;
import dev.usagetelemetry.collector.figures.installations.InstallationCounts;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The sums of some counts on each of the last days, by default without short-lived nodes; of uses,
 * their rates.
 */
final class DailySums {

  private static final int DAYS = 60;

  private record Summed(
      LocalDate day, int place, double installations, boolean isFalseZero, RoundedSum sum) {}

  private final DaySpan span;
  private final Map<LocalDate, Map<SchemaField, RoundedSum>> days = new TreeMap<>();

  /** Reads only these fields. */
  DailySums(Reporters reporters, List<SchemaField> fields, boolean countsEverybody)
      throws SQLException {
    this.span = reporters.days().span().last(DAYS);
    var identity = reporters.identity();
    var counts = reporters.counts();
    var messages = reporters.days().source().during(span);
    // Shares read the members of each cluster, which is slow, and lasting ids need no factor.
    var share = counts.estimates().areNamed() ? "0" : identity.share().most();
    var kept =
        "day, \"countedFor\", %s AS share, %s AS coarse, %s AS omitted"
            .formatted(
                share,
                identity.rounding().isCoarse(),
                countsEverybody ? "false" : reporters.days().isShortLived());
    var value = "if(omitted, NULL, %s)".formatted(FieldRows.VALUE);
    for (var alike : fields.stream().collect(groupingBy(SchemaField::meaning)).values()) {
      var sum =
          RoundedSum.sql(
              value,
              count -> alike.get(0).meaning() == Meaning.USES ? UseRate.of(count) : count,
              new Rounding("coarse"));
      var columns =
          "day, %s, sum(if(omitted, 0, share)), max(%s) = 0 AND max(%s) > 0, %s"
              .formatted(FieldRows.PLACE, value, FieldRows.VALUE, sum);
      for (var batch : FieldRows.of(messages, kept, alike)) {
        for (var row : Records.of(Summed.class, batch, columns, "GROUP BY 1, 2")) {
          if (!row.isFalseZero()) {
            days.computeIfAbsent(row.day(), none -> new HashMap<>())
                .put(
                    alike.get(row.place()),
                    row.sum().times(factor(counts, row.day(), row.installations())));
          }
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
  private static double factor(InstallationCounts counts, LocalDate day, double counted) {
    var estimated = counts.estimates().in(DaySpan.day(day), counts.counted()).atMost();
    return counted < 1 || Math.abs(estimated - counted) < 1 ? 1 : estimated / counted;
  }

  Optional<RoundedSum> on(LocalDate day, SchemaField field) {
    return Optional.ofNullable(days.getOrDefault(day, Map.of()).get(field));
  }

  /** A row for each day, with a number for each field; none if all are hidden. */
  List<Row> rows(List<SchemaField> fields, Threshold threshold) {
    var byColumn = fields.stream().collect(Collectors.toMap(SchemaField::column, field -> field));
    var rows =
        Row.daily(
            span.dates(),
            fields.stream().map(SchemaField::column).toList(),
            (day, column) ->
                on(day, requireNonNull(byColumn.get(column))).map(sum -> sum.atLeast(threshold)));
    // The days before a field was introduced say nothing.
    return rows.stream().dropWhile(row -> !row.hasFigure()).toList();
  }
}
