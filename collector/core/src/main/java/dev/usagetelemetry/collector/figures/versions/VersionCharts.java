package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Versions as a vendor thinks of them: who runs which, and how fast a release spreads. */
public final class VersionCharts {

  /** A curve of more days says nothing about how fast a release spreads. */
  private static final int LONGEST = 180;

  private final VersionCounts versions;
  private final VersionsInUse inUse;
  private final List<Release> releases;
  private final LocalDate day;
  private final Threshold threshold;

  public VersionCharts(VersionCounts versions, VersionsInUse inUse, Threshold threshold) {
    this.versions = versions;
    this.inUse = inUse;
    this.releases = versions.releases();
    this.day = inUse.day();
    this.threshold = threshold;
  }

  public List<Chart> charts() {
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
    var rows = new ArrayList<Row>();
    var numbers = new ArrayList<Long>();
    var labels = inUse.groups().labels();
    var named =
        labels.stream().filter(VersionCounts::isVersion).sorted(new VersionOrder().reversed());
    var others = Stream.of(Grouping.OTHER, Division.ABSENT).filter(labels::contains);
    for (var name : Stream.concat(named, others).toList()) {
      rows.add(row(versions.release(name)));
      numbers.add(Math.round(inUse.installations().getOrDefault(name, 0.0)));
    }
    return new Chart(
            "version",
            "Versions",
            "The newest first. %s on %s.".formatted(Words.nodes(inUse.groups().total()), day),
            Kind.BARS,
            List.of("value", "nodes", "percent", "released", "support ends"),
            rows)
        .withInstallations(threshold.summands(numbers));
  }

  private Row row(Release release) {
    return Row.named(release.version())
        .with(inUse.groups().count(release.version()))
        .with(inUse.groups().percent(release.version()))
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
