package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.estimate.Estimate;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.SubtractionGuard;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bar charts, which divide the nodes of the active installations by each field. */
public final class DayCharts {

  private final DayFields fields;
  private final ActiveInstallations active;
  private final Threshold threshold;
  private final Overlaps overlaps;
  private final List<Division> shown = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();

  /**
   * Makes the charts.
   *
   * @param versions the same nodes by version, which another chart shows
   */
  public DayCharts(
      ActiveInstallations active,
      DayFields fields,
      Division versions,
      Totals totals,
      Threshold threshold)
      throws SQLException {
    this.fields = fields;
    this.active = active;
    this.threshold = threshold;
    var all = Stream.concat(Stream.of(versions), fields.divisions().stream()).toList();
    this.overlaps = Overlaps.of(active.nodes(), all);
    var total = threshold.total(versions.groups().stream().map(Division.Group::nodes).toList());
    var guard = new SubtractionGuard(all, overlaps, threshold);
    var hidden = guard.withdrawn();
    var nodesOnly = guard.withoutInstallations(hidden);
    shown.add(versions);
    for (var at = 1; at < all.size(); at++) {
      var division = all.get(at);
      if (!hidden.get(at)) {
        shown.add(division);
        var isKnown = division.hasEachNodeOnce() && !nodesOnly.get(at);
        charts.add(
            chart(division, total, totals)
                .withInstallations(isKnown ? installations(at, division) : List.of()));
      }
    }
  }

  public List<Chart> charts() {
    return charts;
  }

  /** Those that a chart shows, the versions first. */
  public List<Division> divisions() {
    return shown;
  }

  /**
   * Those of them that stay as they are if nothing happens. Uptimes grow, and a day's uses depend
   * on which jobs are due.
   */
  public List<Division> settings() {
    var moving =
        fields.all().stream()
            .filter(
                field ->
                    field.kind() == SchemaField.Kind.TIME_SPAN
                        || field.meaning() == Meaning.USES
                        || field.meaning() == Meaning.PEAK)
            .map(SchemaField::column)
            .collect(Collectors.toSet());
    return shown.stream()
        .filter(each -> each.hasEachNodeOnce() && !moving.contains(each.id()))
        .toList();
  }

  /**
   * The installations that have a node in each group of versions; empty if only a range is known.
   */
  public List<@Nullable Figure> installationsByVersion() {
    return installations(0, shown.get(0));
  }

  private List<@Nullable Figure> installations(int at, Division division) {
    if (Estimate.of(active.all().atLeast(), active.all().atMost()).isRange()) {
      return List.of();
    }
    var counts =
        IntStream.range(0, division.groups().size())
            .mapToObj(group -> overlaps.installations(at, group))
            .toList();
    return threshold.installationsOfGroups(counts, overlaps.installations());
  }

  private Chart chart(Division division, Figure total, Totals totals) {
    var rows = new ArrayList<Row>();
    for (var group : division.groups()) {
      rows.add(Row.named(group.value()).with(group.nodes()).with(group.nodes().percentOf(total)));
    }
    var words = Words.sentences(division.about(), reading(division), totals.words(division.id()));
    return new Chart(
            division.id(),
            division.title(),
            words,
            Kind.BARS,
            List.of("value", "nodes", "percent"),
            rows)
        .withLabels(division.groups().stream().map(Division.Group::label).toList());
  }

  /** How to read the values, unless they are as the messages have them. */
  private String reading(Division division) {
    var field =
        fields.all().stream().filter(each -> each.column().equals(division.id())).findFirst();
    return switch (field.map(SchemaField::meaning).orElse(Meaning.VALUE)) {
      case USES -> "Uses a day of each node; an hour after a start is scaled up to a day";
      case PEAK -> "The peak since a node's previous message, or since its start";
      case VALUE, COUNT -> "";
    };
  }
}
