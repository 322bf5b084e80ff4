package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import dev.usagetelemetry.collector.suppression.SubtractionGuard;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The charts of one day, which divide its nodes by each field. */
public final class DayCharts {

  private final DayFields fields;
  private final Threshold threshold;
  private final LocalDate day;
  private final Overlaps overlaps;
  private final List<Division> shown = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();

  /**
   * Makes the charts.
   *
   * @param versions the same nodes by version, which another chart shows
   * @param weight the fraction of an installation that a node is, as SQL
   */
  public DayCharts(
      NodesOfDay nodes,
      DayFields fields,
      Division versions,
      String weight,
      Totals totals,
      Threshold threshold)
      throws SQLException {
    this.fields = fields;
    this.threshold = threshold;
    this.day = nodes.day();
    var all = Stream.concat(Stream.of(versions), fields.divisions().stream()).toList();
    this.overlaps = Overlaps.of(nodes.messages(), all, weight);
    var total = threshold.count(Math.round(overlaps.all(Measure.NODES)));
    var hidden =
        new SubtractionGuard(all, overlaps, threshold, Measure.NODES).withdrawn(new BitSet());
    var nodesOnly =
        new SubtractionGuard(all, overlaps, threshold, Measure.INSTALLATIONS).withdrawn(hidden);
    shown.add(versions);
    for (var at = 1; total != null && at < all.size(); at++) {
      var division = all.get(at);
      if (!hidden.get(at) && division.isInformative()) {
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
  List<Division> settings() {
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

  /** Of these divisions, and of those that are not shown. */
  public Overlaps overlaps() {
    return overlaps;
  }

  private List<@Nullable Figure> installations(int at, Division division) {
    var counts = new ArrayList<Long>();
    for (var group = 0; group < division.groups().size(); group++) {
      counts.add(Math.round(overlaps.in(Measure.INSTALLATIONS, at, group)));
    }
    return threshold.summands(counts);
  }

  private Chart chart(Division division, Figure total, Totals totals) {
    var rows = new ArrayList<Row>();
    for (var group : division.groups()) {
      rows.add(Row.named(group.value()).with(group.nodes()).with(group.nodes().percentOf(total)));
    }
    var words =
        Words.sentences(
            division.about(),
            reading(division),
            Words.nodes(total) + " on " + day,
            totals.words(division.id()));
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
