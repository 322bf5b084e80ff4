package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.days.UseRate;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.RoundedSum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tallies by version of a day, such as clients by their version. */
public final class VersionTallies {

  private static final int MOST_VERSIONS = 12;

  /** A node may list both {@code v1.2} and {@code 1.2}. They stay two rows, as it has sent them. */
  private static final String SQL =
      """
      SELECT "tally key", count(*), %2$s
      FROM (SELECT *, unnest(map_keys(%1$s)) AS "tally key", unnest(map_values(%1$s)) AS "tally count" FROM %4$s)
      WHERE "tally count" > 0 GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT %3$d
      """;

  private record Listed(String version, long nodes, RoundedSum sum) {}

  private final NodesOfDay nodes;
  private final NodesOfDay everybody;
  private final Rounding rounding;
  private final Threshold threshold;
  private final List<Chart> charts = new ArrayList<>();
  private final List<Total> totals = new ArrayList<>();

  public VersionTallies(
      NodesOfDay nodes,
      NodesOfDay everybody,
      List<SchemaField> fields,
      Headings headings,
      Rounding rounding,
      Threshold threshold)
      throws SQLException {
    this.nodes = nodes;
    this.everybody = everybody;
    this.rounding = rounding;
    this.threshold = threshold;
    for (var field : fields) {
      if (field.kind() == SchemaField.Kind.VERSION_TALLY) {
        add(field, headings.of(field));
      }
    }
  }

  /** One for each tally that has a version to show. */
  public List<Chart> charts() {
    return charts;
  }

  /** The sums in the charts. */
  public List<Total> totals() {
    return totals;
  }

  private void add(SchemaField field, String title) throws SQLException {
    var messages = nodes.messages();
    var column = DuckDb.quoteIdentifier(field.column());
    var all = messages.where(column + " IS NOT NULL").count();
    var isUses = field.meaning() == Meaning.USES;
    var sum =
        RoundedSum.sql("\"tally count\"", count -> isUses ? UseRate.of(count) : count, rounding);
    var found =
        new ArrayList<>(
            Records.of(
                Listed.class,
                messages.derive(SQL.formatted(column, sum, MOST_VERSIONS, messages))));
    found.sort(Comparator.comparing(Listed::version, new VersionOrder().reversed()));
    var rows = new ArrayList<Row>();
    for (var row : found) {
      var share =
          row.nodes() == all
              ? ofEverybody(column, row.version())
              : threshold.proportion(row.nodes(), all);
      if (share != null && share.count() != null) {
        var version = row.version();
        var total = row.sum();
        var atLeast = total.atLeast(threshold);
        rows.add(
            Row.named(version)
                .with(share.count())
                .with(share.percent())
                .with(atLeast)
                .with(total.atMost(threshold)));
        if (atLeast != null) {
          totals.add(new Total(field.column(), version, atLeast, total.atMost(threshold), null));
        }
      }
    }
    var words =
        Words.sentences(
            field.about(),
            "Share of the nodes that listed a version on %s; a node may list several, or none"
                .formatted(nodes.day()));
    var columns = List.of("version", "nodes", "percent", isUses ? "uses a day" : "sum", "at most");
    if (!rows.isEmpty()) {
      charts.add(new Chart(field.column(), title, words, Kind.SHARES, columns, rows));
    }
  }

  /** "All" is said only if it holds for the short-lived nodes too. */
  private @Nullable Proportion ofEverybody(String column, String version) throws SQLException {
    var reporting = everybody.messages().where(column + " IS NOT NULL");
    return threshold.proportion(
        reporting.where("%s[%s] > 0".formatted(column, DuckDb.quoteLiteral(version))).count(),
        reporting.count());
  }
}
