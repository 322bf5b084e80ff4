package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Cell;
import dev.usagetelemetry.collector.suppression.Grouping;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of the nodes in a view, in the groups of the versions over time.
 *
 * @param groups to show
 * @param installations of each group; a cluster with two versions counts as a part of each
 * @param exact the nodes of each version, however few
 */
record VersionsInUse(
    LocalDate day, List<Cell> groups, Map<String, Double> installations, Map<String, Long> exact) {

  /**
   * Counts them.
   *
   * @param part of an installation that a node is, as SQL
   */
  static VersionsInUse of(
      Connection connection, String view, VersionCounts versions, LocalDate day, String part)
      throws SQLException {
    var exact = new HashMap<String, Long>();
    var nodes = new HashMap<String, Long>();
    var installations = new HashMap<String, Double>();
    var sql = "SELECT version, count(*), sum(%s) FROM %s GROUP BY 1".formatted(part, view);
    for (var row : Rows.of(connection, sql)) {
      var name = versions.nameOf(row.get(0));
      var group = Cell.shown(versions.on(day), name) == null ? Grouping.OTHER : name;
      exact.merge(name, Rows.number(row.get(1)), Long::sum);
      nodes.merge(group, Rows.number(row.get(1)), Long::sum);
      installations.merge(group, Rows.real(row.get(2)), Double::sum);
    }
    var groups =
        versions.on(day).stream()
            .map(all -> new Cell(all.label(), nodes.getOrDefault(all.label(), 0L)))
            .filter(group -> group.nodes() > 0)
            .toList();
    return new VersionsInUse(day, groups, Map.copyOf(installations), Map.copyOf(exact));
  }

  long nodes() {
    return groups.stream().mapToLong(Cell::nodes).sum();
  }

  /** The nodes with any of these versions; too exact to be shown. */
  long nodes(List<Release> releases) {
    return releases.stream().mapToLong(each -> exact.getOrDefault(each.version(), 0L)).sum();
  }
}
