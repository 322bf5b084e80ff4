package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Tables of one field by another. Their numbers are multiples of the smallest group that may be
 * shown, and smaller ones are missing. So nobody can subtract them from another chart, or from each
 * other, to find a small group.
 */
public final class Crosses {

  /** What each field is crossed with, as people call it. */
  private static final Map<String, String> BY =
      Map.of(
          "version",
          "version",
          "gossip",
          "size of the cluster",
          "cluster.memberCount",
          "size of the cluster",
          Division.SURROUNDINGS,
          "environment",
          "environment.javaVersion",
          "Java version");

  private final PublicationPolicy policy;
  private final List<Division> divisions;
  private final Overlaps overlaps;

  /**
   * Crosses divisions.
   *
   * @param divisions that charts show
   * @param overlaps of them and others
   */
  public Crosses(PublicationPolicy policy, List<Division> divisions, Overlaps overlaps) {
    this.policy = policy;
    this.divisions = divisions.stream().filter(Division::hasEachNodeOnce).toList();
    this.overlaps = overlaps;
  }

  public List<Chart> charts() {
    var charts = new ArrayList<Chart>();
    for (var division : divisions) {
      for (var by : divisions) {
        if (division.columns().stream().anyMatch(policy::isCrossed)
            && BY.containsKey(by.id())
            && !by.id().equals(division.id())) {
          charts.add(chart(division, by));
        }
      }
    }
    return charts;
  }

  private Chart chart(Division division, Division by) {
    var header = new ArrayList<>(List.of(division.title()));
    by.groups().forEach(group -> header.add(group.value()));
    var rows = new ArrayList<Row>();
    for (var group : division.groups()) {
      var row = Row.named(group.value());
      for (var other : by.groups()) {
        var nodes = overlaps.both(Measure.NODES, division, group, by, other);
        row = row.with(policy.threshold().roundedDown(Math.round(nodes)));
      }
      rows.add(row);
    }
    return new Chart(
            division.id() + " by " + by.id(),
            division.title() + " by " + BY.get(by.id()),
            policy.threshold().isOwnFleet()
                ? "Nodes."
                : "Nodes, rounded down to %s.".formatted(policy.threshold().multiple()),
            Kind.TABLE,
            header,
            rows)
        .withLabels(division.groups().stream().map(Division.Group::label).toList());
  }
}
