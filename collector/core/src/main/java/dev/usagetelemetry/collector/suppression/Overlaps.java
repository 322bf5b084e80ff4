package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division.Group;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * How many nodes are in a group of one division and at the same time in a group of another. All
 * pairs of divisions are counted while the nodes are read once, and in little memory.
 */
public final class Overlaps {

  private static final int BITS = 8;
  private static final int IN_A_COLUMN = 7;

  /**
   * Nodes that are counted together, so that the counts of a pair stay in the processor's cache.
   */
  private static final int AT_A_TIME = 2048;

  /** What is counted: nodes, or installations of which each node is a part. */
  public enum Measure {
    NODES,
    INSTALLATIONS
  }

  private final List<Division> divisions;

  /** For each pair, by the groups of both; group 0 has the nodes that are in no other. */
  private final long[][][] nodes;

  private final double[][][] installations;

  private final int[][] groups;
  private final double[] weights = new double[AT_A_TIME];

  private Overlaps(List<Division> divisions) {
    var size = divisions.size();
    this.divisions = divisions;
    this.nodes = new long[size][size][];
    this.installations = new double[size][size][];
    this.groups = new int[size][AT_A_TIME];
    for (var first = 0; first < size; first++) {
      for (var second = first; second < size; second++) {
        var cells = width(first) * width(second);
        nodes[first][second] = new long[cells];
        installations[first][second] = new double[cells];
      }
    }
  }

  /**
   * Counts some nodes.
   *
   * @param weight the fraction of an installation that a node is, as SQL
   */
  public static Overlaps of(Relation nodes, List<Division> divisions, String weight)
      throws SQLException {
    return of(nodes, divisions, weight, divisions.size());
  }

  /** Counts only single groups, and no pairs. */
  public static Overlaps ofSingles(Relation nodes, List<Division> divisions, String weight)
      throws SQLException {
    return of(nodes, divisions, weight, 1);
  }

  private static Overlaps of(Relation nodes, List<Division> divisions, String weight, int others)
      throws SQLException {
    var overlaps = new Overlaps(divisions);
    try (var statement = nodes.connection().createStatement();
        var rows = statement.executeQuery(sql(divisions, weight) + nodes)) {
      for (var read = overlaps.read(rows); read > 0; read = overlaps.read(rows)) {
        overlaps.count(read, others);
      }
    }
    return overlaps;
  }

  /** Seven groups fit into a number, which is much faster to read than seven columns. */
  private static String sql(List<Division> divisions, String weight) {
    var columns = new ArrayList<String>();
    columns.add("CAST(" + weight + " AS DOUBLE)");
    for (var from = 0; from < divisions.size(); from += IN_A_COLUMN) {
      var packed = new ArrayList<String>();
      for (var at = from; at < Math.min(from + IN_A_COLUMN, divisions.size()); at++) {
        packed.add("((" + divisions.get(at).groupNumber() + ") << " + (at - from) * BITS + ")");
      }
      columns.add(String.join(" | ", packed));
    }
    return "SELECT " + String.join(", ", columns) + " FROM ";
  }

  private int read(ResultSet rows) throws SQLException {
    var read = 0;
    while (read < AT_A_TIME && rows.next()) {
      weights[read] = rows.getDouble(1);
      for (var from = 0; from < groups.length; from += IN_A_COLUMN) {
        var packed = rows.getLong(2 + from / IN_A_COLUMN);
        for (var at = from; at < Math.min(from + IN_A_COLUMN, groups.length); at++) {
          groups[at][read] = (int) (packed & 0xff);
          packed >>>= BITS;
        }
      }
      read++;
    }
    return read;
  }

  private void count(int read, int others) {
    for (var first = 0; first < groups.length; first++) {
      for (var second = first; second < Math.min(first + others, groups.length); second++) {
        var width = width(second);
        var ofNodes = nodes[first][second];
        var ofInstallations = installations[first][second];
        for (var node = 0; node < read; node++) {
          var cell = groups[first][node] * width + groups[second][node];
          ofNodes[cell]++;
          ofInstallations[cell] += weights[node];
        }
      }
    }
  }

  private int width(int division) {
    return divisions.get(division).groups().size() + 1;
  }

  /** How many are in a group of one division and in a group of another, both by their places. */
  public double both(Measure measure, int first, int group, int second, int other) {
    if (first > second) {
      return both(measure, second, other, first, group);
    }
    var cell = place(first, group) * width(second) + place(second, other);
    return measure == Measure.NODES
        ? nodes[first][second][cell]
        : installations[first][second][cell];
  }

  /** How many are in a group. */
  public double in(Measure measure, int division, int group) {
    return both(measure, division, group, division, group);
  }

  /** How many are in a group of one of the divisions. */
  public double in(Measure measure, Division division, Group group) {
    return both(measure, division, group, division, group);
  }

  /** How many are in a group of one of the divisions, and in a group of another. */
  public double both(Measure measure, Division division, Group group, Division by, Group other) {
    return both(
        measure,
        divisions.indexOf(division),
        division.groups().indexOf(group),
        divisions.indexOf(by),
        by.groups().indexOf(other));
  }

  /** All of them. */
  public double all(Measure measure) {
    var all = 0.0;
    for (var group = 0; !divisions.isEmpty() && group < width(0); group++) {
      var cell = group * width(0) + group;
      all += measure == Measure.NODES ? nodes[0][0][cell] : installations[0][0][cell];
    }
    return all;
  }

  /** The group without a condition, such as "other", has the nodes that are in no other. */
  private int place(int division, int group) {
    return divisions.get(division).groups().get(group).condition().isEmpty() ? 0 : group + 1;
  }
}
