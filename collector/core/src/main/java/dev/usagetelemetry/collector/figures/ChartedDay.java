package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.fields.DayCharts;
import dev.usagetelemetry.collector.figures.fields.DayFields;
import dev.usagetelemetry.collector.figures.fields.Totals;
import dev.usagetelemetry.collector.figures.fields.Unanimity;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.figures.versions.NodesInUse;
import dev.usagetelemetry.collector.figures.versions.VersionCounts;
import dev.usagetelemetry.collector.figures.versions.VersionsInUse;
import dev.usagetelemetry.collector.schema.Headings;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.sql.SQLException;
import java.util.List;

/**
 * The nodes that the charts of the last day show, and how they divide.
 *
 * @param leftOut how many short-lived nodes they lack
 */
record ChartedDay(
    NodesOfDay nodes,
    long leftOut,
    VersionsInUse versions,
    List<SchemaField> fields,
    Totals totals,
    DayCharts charts) {

  /**
   * Leaves out nobody if a chart would otherwise say "all" or "none" of what is not so for
   * everybody.
   *
   * @param weight the fraction of an installation that a node is, as SQL
   */
  static ChartedDay of(
      Reporters reporters,
      NodesInUse.Charted charted,
      VersionCounts versions,
      String weight,
      Headings headings)
      throws SQLException {
    var nodes = charted.nodes();
    var inUse = VersionsInUse.of(nodes, versions, weight);
    var fields = new DayFields(nodes, reporters.product(), reporters.policy(), headings);
    var totals = new Totals(nodes, fields.all(), reporters.identity(), reporters.threshold());
    var charts =
        new DayCharts(
            nodes,
            fields,
            versions.division(inUse.groups()),
            weight,
            totals,
            reporters.threshold());
    var everybody = reporters.days().lastDay();
    return charted.tests() == 0 || Unanimity.holds(nodes, everybody, charts.divisions())
        ? new ChartedDay(nodes, charted.tests(), inUse, fields.all(), totals, charts)
        : of(reporters, new NodesInUse.Charted(everybody, 0), versions, weight, headings);
  }
}
