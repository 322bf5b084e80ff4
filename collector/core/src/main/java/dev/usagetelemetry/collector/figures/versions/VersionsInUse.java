package dev.usagetelemetry.collector.figures.versions;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Breakdown;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Proportion;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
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

  /** The nodes with some of the versions; too exact to be shown. */
  Map<String, Long> having(Predicate<String> version) {
    var some = new HashMap<>(exact);
    some.keySet().removeIf(version.negate());
    return some;
  }

  /** The same as it agrees with the chart. */
  Proportion share(Predicate<String> version) {
    return requireNonNull(
        groups.share(having(version)), "a product is shown only with enough nodes");
  }
}
