package dev.usagetelemetry.collector.figures.exposure;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.PlacedVersion;
import dev.usagetelemetry.collector.advisory.VersionIndex;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How fast the nodes leave the versions that the latest advisories affect. */
public final class FixSpread {

  /** The id of the chart. */
  public static final String CHART = "advisories.spread";

  private static final int MOST_LINES = 5;

  /** Each takes a pass over all days. */
  private static final int MOST_TRIED = 50;

  /** The nodes of a day that run the version at a position of the index. */
  private record Running(int position, long nodes) {}

  private final Map<String, List<Running>> days = new TreeMap<>();
  private final VersionIndex index;
  private final Threshold threshold;

  public FixSpread(Relation messages, Threshold threshold) throws SQLException {
    this.threshold = threshold;
    var rows = messages.select("day, coalesce(version, ''), count(*)", "GROUP BY 1, 2");
    this.index = new VersionIndex(rows.stream().map(row -> String.valueOf(row.get(1))).toList());
    for (var row : rows) {
      days.computeIfAbsent(String.valueOf(row.get(0)), none -> new ArrayList<>())
          .add(new Running(index.position(String.valueOf(row.get(1))), Rows.number(row.get(2))));
    }
  }

  /**
   * Empty if no advisory with a fix has affected enough nodes.
   *
   * @param advisories the most severe first
   */
  public Optional<Chart> chart(List<Advisory> advisories) {
    var header = new ArrayList<>(List.of("day"));
    var rows = new ArrayList<>(days.keySet().stream().map(Row::named).toList());
    for (var advisory : latestWithFixes(advisories)) {
      var affected = index.affectedBy(advisory);
      var line = new ArrayList<@Nullable Figure>();
      days.values().forEach(ofDay -> line.add(percent(ofDay, affected)));
      if (header.size() <= MOST_LINES
          && line.stream().anyMatch(percent -> percent != null && !percent.isZero())) {
        header.add(advisory.id());
        for (var at = 0; at < rows.size(); at++) {
          rows.set(at, rows.get(at).with(line.get(at)));
        }
      }
    }
    var words =
        "Percent of all nodes, tests included, that still ran a version which one of the latest"
            + " advisories affects. Of advisories with the same fixes, it shows the most severe.";
    return header.size() == 1
        ? Optional.empty()
        : Optional.of(new Chart(CHART, "How fast fixes spread", words, Kind.LINE, header, rows));
  }

  private static List<Advisory> latestWithFixes(List<Advisory> advisories) {
    var fixes = new HashSet<List<PlacedVersion>>(List.of(List.of()));
    var chosen = new ArrayList<Advisory>();
    for (var advisory : advisories) {
      if (fixes.add(advisory.fixes())) {
        chosen.add(advisory);
      }
    }
    return chosen.stream().sorted(Advisory.LATEST_FIRST).limit(MOST_TRIED).toList();
  }

  private @Nullable Figure percent(List<Running> ofDay, BitSet affected) {
    return threshold.roundedPercent(
        ofDay.stream().filter(each -> affected.get(each.position)).mapToLong(Running::nodes).sum(),
        ofDay.stream().mapToLong(Running::nodes).sum());
  }
}
