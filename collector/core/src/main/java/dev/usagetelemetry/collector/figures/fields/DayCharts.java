package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.estimate.Estimate;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.UseRate;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.SubtractionGuard;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the bar charts that divide the nodes of the active installations by each field. */
public final class DayCharts {

  private final DayFields fields;
  private final Threshold threshold;
  private final List<Division> shown = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();
  private final List<@Nullable Figure> installationsByVersion;

  /**
   * Makes the bar charts.
   *
   * @param versions the same nodes by version, with which these charts must not reveal a small
   *     group
   */
  public DayCharts(
      ActiveInstallations active,
      DayFields fields,
      Division versions,
      Totals totals,
      Threshold threshold)
      throws SQLException {
    this.fields = fields;
    this.threshold = threshold;
    var all = Stream.concat(Stream.of(versions), fields.divisions().stream()).toList();
    var guarded = SubtractionGuard.of(active.nodes(), all, threshold);
    var isRange = Estimate.of(active.all().atLeast(), active.all().atMost()).isRange();
    this.installationsByVersion = isRange ? List.of() : guarded.get(0).installations();
    guarded.forEach(each -> shown.add(each.division()));
    for (var each : guarded.subList(1, guarded.size())) {
      charts.add(
          chart(each.division(), totals)
              .withInstallations(isRange ? List.of() : each.installations()));
    }
  }

  public List<Chart> charts() {
    return charts;
  }

  /** Returns the groups of nodes in each field's bar chart, beginning with the versions. */
  public List<Division> divisions() {
    return shown;
  }

  /**
   * Returns the bar charts' groups for the fields that stay the same unless somebody changes them.
   * That excludes uptimes, counts of uses and peaks. Components are left out too.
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
   * Returns the number of installations in each bar of the chart of versions, or null for a hidden
   * number. The list is empty if installations are known only as a range.
   */
  public List<@Nullable Figure> installationsByVersion() {
    return installationsByVersion;
  }

  private Chart chart(Division division, Totals totals) {
    var rows = new ArrayList<Chart.Share>();
    for (var group : division.groups()) {
      var share = division.nodes().share(group.value());
      var row = Row.named(group.value()).with(share.count()).with(share.percent());
      rows.add(new Chart.Share(row, share.percentAtMost()));
    }
    var words =
        Words.sentences(
            division.about(),
            reading(division),
            totals.words(division.id()),
            Words.precision(division.nodes(), threshold));
    var columns = List.of("value", "nodes", "percent");
    return Chart.of(division.id(), division.title(), words, Kind.BARS, columns, rows)
        .withLabels(division.groups().stream().map(Division.Group::label).toList());
  }

  /**
   * Returns the sentence that explains a chart of uses or peaks, or an empty string for other
   * charts.
   */
  private String reading(Division division) {
    var field =
        fields.all().stream().filter(each -> each.column().equals(division.id())).findFirst();
    return switch (field.map(SchemaField::meaning).orElse(Meaning.VALUE)) {
      case USES -> "Uses a day of each node. " + UseRate.WORDS;
      case PEAK -> "The peak since a node's previous message, or since its start";
      case VALUE, COUNT -> "";
    };
  }
}
