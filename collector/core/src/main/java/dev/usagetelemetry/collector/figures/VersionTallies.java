package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.figures.Figures.Total;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The tallies by version in the view {@code day}, such as clients by their version. */
final class VersionTallies {

  private static final int MOST_VERSIONS = 12;

  /** A node may list both {@code v1.2} and {@code 1.2}. They stay two rows, as it has sent them. */
  private static final String SQL =
      """
      SELECT "tally key", count(*), %2$s
      FROM (SELECT *, unnest(map_keys(%1$s)) AS "tally key", unnest(map_values(%1$s)) AS "tally count" FROM day)
      WHERE "tally count" > 0 GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT %3$d
      """;

  private final Connection connection;
  private final Rounding rounding;
  private final Threshold threshold;
  private final List<Total> totals = new ArrayList<>();

  VersionTallies(Connection connection, Rounding rounding, Threshold threshold) {
    this.connection = connection;
    this.rounding = rounding;
    this.threshold = threshold;
  }

  /** A chart for each tally that has a version to show. */
  List<Chart> charts(List<SchemaField> fields, Headings headings, LocalDate day)
      throws SQLException {
    var charts = new ArrayList<Chart>();
    for (var field : fields) {
      if (field.kind() == SchemaField.Kind.VERSION_TALLY) {
        chart(field, headings.of(field), day).ifPresent(charts::add);
      }
    }
    return charts;
  }

  /** The sums in the charts, after they have been made. */
  List<Total> totals() {
    return totals;
  }

  private Optional<Chart> chart(SchemaField field, String title, LocalDate day)
      throws SQLException {
    var column = DuckDb.quoteIdentifier(field.column());
    var all =
        Rows.number(
            Rows.of(connection, "SELECT count(%s) FROM day".formatted(column)).get(0).get(0));
    var isUses = field.meaning() == Meaning.USES;
    var sum =
        RoundedSum.sql("\"tally count\"", count -> isUses ? UseRate.of(count) : count, rounding);
    var found = new ArrayList<>(Rows.of(connection, SQL.formatted(column, sum, MOST_VERSIONS)));
    found.sort(
        Comparator.comparing(row -> String.valueOf(row.get(0)), new VersionOrder().reversed()));
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var row : found) {
      var nodes = threshold.part(Rows.number(row.get(1)), all);
      if (nodes != null) {
        var version = String.valueOf(row.get(0));
        var total = RoundedSum.of(row, 2);
        var atLeast = total.atLeast(threshold);
        rows.add(
            Arrays.asList(
                version,
                nodes,
                Math.round(1000.0 * nodes / all) / 10.0,
                atLeast,
                total.atMost(threshold)));
        if (atLeast != null) {
          totals.add(new Total(field.column(), version, atLeast, total.atMost(threshold), null));
        }
      }
    }
    var words =
        Words.sentences(
            field.about(),
            "Share of the nodes that listed a version on %s; a node may list several, or none"
                .formatted(day));
    var columns = List.of("version", "nodes", "percent", isUses ? "uses a day" : "sum", "at most");
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(new Chart(field.column(), title, words, Kind.SHARES, columns, rows));
  }
}
