package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Breakdown;
import dev.usagetelemetry.collector.suppression.Grouping;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The versions of some nodes of a day.
 *
 * @param groups to show
 * @param installations of each group; a cluster with two versions counts as a part of each
 * @param exact the nodes of each version, however few
 */
public record VersionsInUse(
    LocalDate day, Breakdown groups, Map<String, Double> installations, Map<String, Long> exact) {

  private record Running(@Nullable String version, long nodes, double installations) {}

  /**
   * Counts them.
   *
   * @param weight the fraction of an installation that a node is, as SQL
   */
  public static VersionsInUse of(NodesOfDay ofDay, VersionCounts versions, String weight)
      throws SQLException {
    var exact = new HashMap<String, Long>();
    var nodes = new HashMap<String, Long>();
    var installations = new HashMap<String, Double>();
    var everybody = versions.ofDay(ofDay.day());
    for (var row :
        Records.of(
            Running.class,
            ofDay.messages(),
            "version, count(*), sum(" + weight + ")",
            "GROUP BY 1")) {
      var name = versions.nameOf(row.version());
      var group = everybody.labels().contains(name) ? name : Grouping.OTHER;
      exact.merge(name, row.nodes(), Long::sum);
      nodes.merge(group, row.nodes(), Long::sum);
      installations.merge(group, row.installations(), Double::sum);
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
