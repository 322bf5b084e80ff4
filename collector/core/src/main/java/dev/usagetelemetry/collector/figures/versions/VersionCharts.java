package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Versions as a vendor thinks of them: who runs which, and how fast a release spreads. */
public final class VersionCharts {

  /** A curve of more days says nothing about how fast a release spreads. */
  private static final int LONGEST = 180;

  private final VersionCounts versions;

  private final List<Release> releases;
  private final LocalDate day;

  /** Charts up to the last day that is over. */
  public VersionCharts(VersionCounts versions, LocalDate day) {
    this.versions = versions;
    this.releases = versions.releases();
    this.day = day;
  }

  /** How fast the releases have spread; empty if none that is shown has a date. */
  public Optional<Chart> spread() {
    var shown = versions.names();
    var dated =
        releases.stream()
            .filter(release -> release.date() != null && shown.contains(release.version()))
            .toList();
    return dated.isEmpty() ? Optional.empty() : Optional.of(spread(dated));
  }

  /** The versions of the active installations. */
  public Chart now() {
    return new Chart(
        "version",
        "Versions",
        "The newest first.",
        Kind.BARS,
        List.of("value", "nodes", "percent", "released", "support ends"),
        versions.division().groups().stream()
            .map(group -> row(versions.release(group.value())))
            .toList());
  }

  private Row row(Release release) {
    return Row.named(release.version())
        .with(versions.now().count(release.version()))
        .with(versions.now().percent(release.version()))
        .withDate(release.date())
        .withDate(release.supportEnds());
  }

  /** How many percent of the nodes ran a release, by the days since it came out. */
  private Chart spread(List<Release> dated) {
    var rows = new ArrayList<Row>();
    for (var passed = 0; passed <= LONGEST; passed++) {
      var row = Row.ofDays(Duration.ofDays(passed));
      for (var release : dated) {
        row = row.with(percent(release, passed));
      }
      if (row.hasFigure()) {
        rows.add(row);
      }
    }
    var header = new ArrayList<>(List.of("days since release"));
    dated.forEach(release -> header.add(release.version()));
    return new Chart(
        "versions.spread",
        "How fast releases spread",
        "Percent of all nodes, short-lived ones included, that ran a version, by the days since its release.",
        Kind.CURVE,
        header,
        rows);
  }

  private @Nullable Figure percent(Release release, int passed) {
    var date = release.date();
    return date == null || date.plusDays(passed).isAfter(day)
        ? null
        : versions.on(date.plusDays(passed)).percent(release.version());
  }

  public static Chart overTime(VersionCounts versions) {
    var names = versions.names();
    var rows =
        Row.daily(
            versions.days(),
            names,
            (day, name) -> Optional.ofNullable(versions.on(day).count(name)));
    var header = new ArrayList<>(List.of("day"));
    header.addAll(names);
    return new Chart(
        "versions",
        "Versions over time",
        "Which versions the nodes ran each day, short-lived ones included. Rare versions are in \"other\".",
        Kind.STACK,
        header,
        rows);
  }
}
