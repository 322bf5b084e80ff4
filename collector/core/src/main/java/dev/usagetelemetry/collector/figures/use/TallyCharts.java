package dev.usagetelemetry.collector.figures.use;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.fields.Total;
import dev.usagetelemetry.collector.figures.fields.Totals;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Headcount;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one bar chart for each field that counts by token (a word from a fixed list), with the most
 * used token first.
 */
public final class TallyCharts {

  /**
   * Sorts counts from the highest to the lowest. A hidden count, which is null, comes after all
   * shown counts but before zero.
   */
  public static final Comparator<@Nullable Figure> HIGHEST_FIRST =
      Comparator.comparing((@Nullable Figure count) -> count != null && count.isZero())
          .thenComparing(Comparator.nullsLast(Comparator.<Figure>reverseOrder()));

  /**
   * Sorts the rows of a chart by their users, and then by their sums, the highest first. It
   * compares only published numbers, because an order by the exact numbers would reveal more.
   */
  public static final Comparator<Row> BY_USE =
      Comparator.comparing((Row row) -> row.figure(1), HIGHEST_FIRST)
          .thenComparing(row -> row.figure(3), HIGHEST_FIRST);

  private record Having(int place, Headcount with, Headcount without, Headcount silent) {}

  private final Headings headings;

  private final List<Chart> charts = new ArrayList<>();
  private final List<Tally> tallies = new ArrayList<>();
  private final List<String> summed = new ArrayList<>();

  public TallyCharts(
      Reporters reporters,
      List<SchemaField> fields,
      Headings headings,
      UseCharts uses,
      Totals totals)
      throws SQLException {
    this.headings = headings;

    for (var tally : SchemaField.tallies(fields).entrySet()) {
      var key = tally.getKey();
      var tokens = tally.getValue();
      if (tokens.get(0).meaning() == Meaning.USES) {
        add(Chart.OF_USES + key, tokens, uses.ofTokens(tokens));
      } else {
        add(key, tokens, Optional.of(shares(reporters, tokens, totals)));
      }
    }
  }

  public List<Chart> charts() {
    return charts;
  }

  public List<Tally> tallies() {
    return tallies;
  }

  /** Returns the column names of the counters that have a row in one of these charts. */
  public List<String> shown() {
    return summed;
  }

  /**
   * The data of one tally's chart.
   *
   * @param rows for each token: its name, its users, their percentage, its sum, and the upper bound
   *     of that sum
   */
  record Shares(String words, List<String> columns, List<Chart.Share> rows) {}

  private Shares shares(Reporters reporters, List<SchemaField> tokens, Totals totals)
      throws SQLException {
    var columns =
        Stream.of("> 0", "<= 0", "IS NULL")
            .map(test -> Headcount.sql("(%s %s)::INTEGER".formatted(FieldRows.VALUE, test)))
            .collect(joining(", ", FieldRows.PLACE + ", ", ""));
    var rows = new ArrayList<Chart.Share>();
    for (var batch : FieldRows.of(reporters.active().nodes(), "_slot, _share", tokens)) {
      for (var having : Records.of(Having.class, batch, columns, "GROUP BY 1 ORDER BY 1")) {
        var token = tokens.get(having.place());
        var completeness =
            reporters.completeness().unless(reporters.product().history().mayBeWithheld(token));
        var survey =
            reporters
                .threshold()
                .survey(having.with(), having.without(), having.silent(), completeness);
        if (survey != null && !survey.yes().isUnknown()) {
          var share = survey.yes();

          var total = totals.of(token.column());
          var row =
              Row.named(token.path().get(1))
                  .with(share.count())
                  .with(share.percent())
                  .with(total.map(Total::overNodes).orElse(null))
                  .with(total.map(Total::atMost).orElse(null));
          rows.add(new Chart.Share(row, share.percentAtMost()));
        }
      }
    }
    var words = "Share of the nodes that have at least one";
    return new Shares(words, List.of("token", "nodes", "percent", "sum", "at most"), rows);
  }

  private void add(String id, List<SchemaField> tokens, Optional<Shares> shares) {
    var key = tokens.get(0).path().get(0);
    var all = shares.map(Shares::rows).orElse(List.of());
    var rows =
        all.stream()
            .filter(row -> !isUnused(row))
            .sorted(Comparator.comparing(Chart.Share::row, BY_USE))
            .toList();
    var known = all.stream().map(share -> share.row().name()).collect(Collectors.toSet());
    tallies.add(
        new Tally(
            key,
            id,
            all.stream().filter(TallyCharts::isUnused).map(share -> share.row().name()).toList(),
            tokens.stream()
                .map(token -> token.path().get(1))
                .filter(token -> !known.contains(token))
                .toList()));
    rows.forEach(share -> summed.add(key + "." + share.row().name()));
    if (!all.isEmpty()) {
      var words = Words.sentences(tokens.get(0).about(), shares.orElseThrow().words());
      var columns = shares.orElseThrow().columns();
      charts.add(Chart.ofShares(id, headings.ofSection(key), words, columns, rows));
    }
  }

  private static boolean isUnused(Chart.Share share) {
    var users = share.row().figure(1);
    return users != null && users.isZero();
  }
}
