package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Breakdown;
import dev.usagetelemetry.collector.suppression.Grouping;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of some nodes of a day.
 *
 * @param groups to show
 * @param installations of each group; a cluster with two versions counts as a part of each
 * @param exact the nodes of each version, however few
 */
record VersionsInUse(
    LocalDate day, Breakdown groups, Map<String, Double> installations, Map<String, Long> exact) {

  /**
   * Counts them.
   *
   * @param weight the fraction of an installation that a node is, as SQL
   */
  static VersionsInUse of(NodesOfDay ofDay, VersionCounts versions, String weight)
      throws SQLException {
    var exact = new HashMap<String, Long>();
    var nodes = new HashMap<String, Long>();
    var installations = new HashMap<String, Double>();
    var everybody = versions.ofDay(ofDay.day());
    for (var row :
        ofDay.messages().select("version, count(*), sum(" + weight + ")", "GROUP BY 1")) {
      var name = versions.nameOf(row.get(0));
      var group = everybody.labels().contains(name) ? name : Grouping.OTHER;
      exact.merge(name, Rows.number(row.get(1)), Long::sum);
      nodes.merge(group, Rows.number(row.get(1)), Long::sum);
      installations.merge(group, Rows.real(row.get(2)), Double::sum);
    }
    return new VersionsInUse(
        ofDay.day(), everybody.subset(nodes), Map.copyOf(installations), Map.copyOf(exact));
  }

  long nodes() {
    return exact.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The nodes with any of these versions; too exact to be shown. */
  long nodes(List<Release> releases) {
    return releases.stream().mapToLong(each -> exact.getOrDefault(each.version(), 0L)).sum();
  }
}
