package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.fields.Total;
import dev.usagetelemetry.collector.figures.fields.Totals;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One chart for each tally of tokens, with the most used first. */
public final class TallyCharts {

  /** A hidden count is less than each that is shown, and more than zero. */
  public static final Comparator<@Nullable Figure> MOST_FIRST =
      Comparator.comparing((@Nullable Figure count) -> count != null && count.isZero())
          .thenComparing(Comparator.nullsLast(Comparator.<Figure>reverseOrder()));

  /** For rows of shares. It reads only what is shown, or the order would tell more. */
  public static final Comparator<Row> BY_USE =
      Comparator.comparing((Row row) -> row.figure(1), MOST_FIRST)
          .thenComparing(row -> row.figure(3), MOST_FIRST);

  private record Having(int place, long nodes, long reporting) {
    boolean areAllOrNone() {
      return nodes == 0 || nodes == reporting;
    }
  }

  private final Headings headings;
  private final List<Chart> charts = new ArrayList<>();
  private final List<Tally> tallies = new ArrayList<>();
  private final List<String> summed = new ArrayList<>();

  public TallyCharts(
      NodesOfDay nodes,
      NodesOfDay everybody,
      List<SchemaField> fields,
      Headings headings,
      UseCharts uses,
      Totals totals,
      Threshold threshold)
      throws SQLException {
    this.headings = headings;
    for (var tally : SchemaField.tallies(fields).entrySet()) {
      var key = tally.getKey();
      var tokens = tally.getValue();
      if (tokens.get(0).meaning() == Meaning.USES) {
        add(Chart.OF_USES + key, tokens, uses.ofTokens(tokens));
      } else {
        add(key, tokens, Optional.of(shares(nodes, everybody, tokens, totals, threshold)));
      }
    }
  }

  public List<Chart> charts() {
    return charts;
  }

  public List<Tally> tallies() {
    return tallies;
  }

  /** The tokens that have a row in a chart, by their columns. */
  public List<String> shown() {
    return summed;
  }

  /**
   * Some tokens of a tally.
   *
   * @param rows the token, its users, their percentage, its sum, and the upper end of that
   */
  record Shares(String words, List<String> columns, List<Row> rows) {}

  private Shares shares(
      NodesOfDay nodes,
      NodesOfDay everybody,
      List<SchemaField> tokens,
      Totals totals,
      Threshold threshold)
      throws SQLException {
    var rows = new ArrayList<Row>();
    var ofAll = having(everybody, tokens);
    for (var charted : nodes.equals(everybody) ? ofAll : having(nodes, tokens)) {
      var token = tokens.get(charted.place());
      var all = ofAll.get(charted.place());
      var misleads = charted.areAllOrNone() && !all.areAllOrNone();
      var row = misleads ? all : charted;
      var share = threshold.proportion(row.nodes(), row.reporting());
      if (share != null) {
        var total = totals.of(token.column()).filter(any -> !misleads);
        rows.add(
            Row.named(token.path().get(1))
                .with(share.count())
                .with(share.percent())
                .with(total.map(Total::overNodes).orElse(null))
                .with(total.map(Total::atMost).orElse(null)));
      }
    }
    var words = "Share of the nodes that had at least one on " + nodes.day();
    return new Shares(words, List.of("token", "nodes", "percent", "sum", "at most"), rows);
  }

  private static List<Having> having(NodesOfDay nodes, List<SchemaField> tokens)
      throws SQLException {
    var columns =
        "%1$s, count(nullif(%2$s, 0)), count(%2$s)".formatted(FieldRows.PLACE, FieldRows.VALUE);
    var rows = new ArrayList<Having>();
    for (var batch : FieldRows.of(nodes.messages(), "day", tokens)) {
      rows.addAll(Records.of(Having.class, batch, columns, "GROUP BY 1 ORDER BY 1"));
    }
    return rows;
  }

  private void add(String id, List<SchemaField> tokens, Optional<Shares> shares) {
    var key = tokens.get(0).path().get(0);
    var all = shares.map(Shares::rows).orElse(List.of());
    var rows = all.stream().filter(row -> !isUnused(row)).sorted(BY_USE).toList();
    tallies.add(
        new Tally(key, id, all.stream().filter(TallyCharts::isUnused).map(Row::name).toList()));
    rows.forEach(row -> summed.add(key + "." + row.name()));
    if (!all.isEmpty()) {
      var words = Words.sentences(tokens.get(0).about(), shares.orElseThrow().words());
      var columns = shares.orElseThrow().columns();
      charts.add(new Chart(id, headings.ofSection(key), words, Kind.SHARES, columns, rows));
    }
  }

  private static boolean isUnused(Row row) {
    var users = row.figure(1);
    return users != null && users.isZero();
  }
}
