package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.suppression.Cell;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Grouping;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Versions as a vendor thinks of them: who runs which, and how fast a release spreads. */
final class VersionCharts {

  /** A curve of more days says nothing about how fast a release spreads. */
  private static final int LONGEST = 180;

  private final VersionCounts versions;
  private final VersionsInUse inUse;
  private final List<Release> releases;
  private final LocalDate day;
  private final PublicationPolicy policy;
  private final long nodes;

  VersionCharts(VersionCounts versions, VersionsInUse inUse, PublicationPolicy policy) {
    this.versions = versions;
    this.inUse = inUse;
    this.releases = versions.releases();
    this.day = inUse.day();
    this.policy = policy;
    this.nodes = inUse.nodes();
  }

  List<Chart> charts() {
    var shown = versions.names();
    var dated =
        releases.stream()
            .filter(release -> release.date() != null && shown.contains(release.version()))
            .toList();
    var charts = new ArrayList<Chart>();
    charts.add(now());
    if (!dated.isEmpty()) {
      charts.add(spread(dated));
    }
    return charts;
  }

  /** The versions of the day in their own order. */
  private Chart now() {
    var rows = new ArrayList<List<@Nullable Object>>();
    var numbers = new ArrayList<Long>();
    var others =
        Stream.of(Grouping.OTHER, Division.ABSENT).map(label -> new Release(label, null, null));
    for (var release : Stream.concat(releases.stream(), others).toList()) {
      var shown = Cell.shown(inUse.groups(), release.version());
      if (shown != null) {
        rows.add(row(release, shown));
        numbers.add(Math.round(inUse.installations().getOrDefault(release.version(), 0.0)));
      }
    }
    return new Chart(
            "version",
            "Versions",
            "The newest first. %s on %s.".formatted(Words.nodes(nodes), day),
            Kind.BARS,
            List.of("value", "nodes", "percent", "released", "support ends"),
            rows)
        .withInstallations(Grouping.withoutSmall(policy.minGroup(), numbers));
  }

  private List<@Nullable Object> row(Release release, long shown) {
    var row = new ArrayList<@Nullable Object>();
    row.add(release.version());
    row.add(shown);
    row.add(Math.round(1000.0 * shown / nodes) / 10.0);
    row.add(release.date() == null ? null : release.date().toString());
    row.add(release.supportEnds() == null ? null : release.supportEnds().toString());
    return row;
  }

  /** How many percent of the nodes ran a release, by the days since it came out. */
  private Chart spread(List<Release> dated) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var passed = 0; passed <= LONGEST; passed++) {
      var row = new ArrayList<@Nullable Object>();
      row.add(passed);
      for (var release : dated) {
        row.add(percent(release, passed));
      }
      if (row.subList(1, row.size()).stream().anyMatch(each -> each != null)) {
        rows.add(row);
      }
    }
    var header = new ArrayList<>(List.of("days since release"));
    dated.forEach(release -> header.add(release.version()));
    return new Chart(
        "versions.spread",
        "How fast releases spread",
        "Percent of all nodes, tests included, that ran a version, by the days since its release.",
        Kind.CURVE,
        header,
        rows);
  }

  private @Nullable Double percent(Release release, int passed) {
    var date = release.date();
    var cells = date == null ? List.<Cell>of() : versions.on(date.plusDays(passed));
    var shown = Cell.shown(cells, release.version());
    var all = cells.stream().mapToLong(Cell::nodes).sum();
    return shown == null ? null : Math.round(1000.0 * shown / all) / 10.0;
  }
}
