package dev.usagetelemetry.collector.figures.use;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.UseRate;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Sum;
import dev.usagetelemetry.collector.suppression.Threshold;
import dev.usagetelemetry.collector.suppression.Trend;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Sums counts over all nodes for each of the last 60 days, by default without short-lived nodes.
 * Counts of uses are scaled to 24 hours before they are added.
 */
final class DailySums {

  private static final int DAYS = 60;

  /**
   * Sums each field on each day, without the omitted short-lived nodes. The fourth column is true
   * if the sum is 0 although an omitted node has a count above zero.
   */
  private static final String SQL =
      """
      SELECT day, %1$s, sum(weights), max(most) = 0 AND max(max(most)) OVER (PARTITION BY day, %1$s) > 0, %2$s
      FROM %3$s GROUP BY day, %1$s, omitted QUALIFY NOT omitted
      """;

  private record Summed(
      LocalDate day, int place, double installations, boolean isFalseZero, RoundedSum sum) {}

  private final DaySpan span;

  /**
   * The sums of each field by day. A day's value is empty if only short-lived nodes have a count,
   * because a sum of 0 would then be misleading.
   */
  private final Map<SchemaField, Map<LocalDate, Optional<RoundedSum>>> lines = new HashMap<>();

  DailySums(Reporters reporters, List<SchemaField> fields) throws SQLException {
    this.span = reporters.messages().span().last(DAYS);
    var counts = reporters.counts();
    var messages = reporters.messages().during(span);
    var keys =
        "day, %s, %s AS omitted"
            .formatted(Sum.BY_INSTALLATION, reporters.withShortLived() ? "false" : "_short_lived");
    var weight = counts.estimates().haveLastingIds() ? "0" : "_max_weight";
    for (var alike : fields.stream().collect(groupingBy(SchemaField::meaning)).values()) {
      UnaryOperator<String> scaled =
          alike.get(0).meaning() == Meaning.USES ? UseRate::of : UnaryOperator.identity();
      UnaryOperator<String> partial =
          count ->
              "weights: sum(%s), most: max(%s), %s"
                  .formatted(weight, count, RoundedSum.partial(count, scaled));
      for (var batch : FieldRows.grouped(messages, keys, partial, alike)) {
        var sql = SQL.formatted(FieldRows.PLACE, RoundedSum.SQL, batch);
        for (var row : Records.of(Summed.class, batch.derive(sql))) {
          var sum =
              row.sum()
                  .times(
                      counts.estimates().scale(row.day(), counts.counted(), row.installations()));
          if (row.isFalseZero() || sum.isReported()) {
            lines
                .computeIfAbsent(alike.get(row.place()), none -> new HashMap<>())
                .put(row.day(), row.isFalseZero() ? Optional.empty() : Optional.of(sum));
          }
        }
      }
    }
  }

  Optional<RoundedSum> on(LocalDate day, SchemaField field) {
    return lines.getOrDefault(field, Map.of()).getOrDefault(day, Optional.empty());
  }

  /** Returns whether a sum of these fields is only the lower end of a range on some day. */
  boolean hasRange(List<SchemaField> fields, Threshold threshold) {
    var sums =
        fields.stream().flatMap(field -> lines.getOrDefault(field, Map.of()).values().stream());
    return sums.flatMap(Optional::stream).anyMatch(sum -> sum.atMost(threshold) != null);
  }

  /**
   * Returns a row with the fields' sums for each day, beginning with the first day on which a sum
   * may be shown.
   */
  List<Row> rows(List<SchemaField> fields, Threshold threshold) {
    var shown = new HashMap<String, Map<LocalDate, Figure>>();
    for (var field : fields) {
      var line = new HashMap<LocalDate, Optional<Figure>>();
      lines
          .getOrDefault(field, Map.of())
          .forEach((day, sum) -> line.put(day, sum.map(each -> each.atLeast(threshold))));
      shown.put(field.column(), Trend.withoutRevealingGaps(line, threshold));
    }
    var rows = Row.daily(span.dates(), fields.stream().map(SchemaField::column).toList(), shown);
    // The days before the first published number are left out.
    return rows.stream().dropWhile(row -> !row.hasFigure()).toList();
  }
}
