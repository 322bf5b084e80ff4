package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Relation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * How many nodes are in a group of one division and at the same time in a group of another. All
 * pairs of divisions are counted while the nodes are read once, and in little memory.
 */
final class Overlaps {

  private static final int BITS = 8;
  private static final int IN_A_COLUMN = 7;

  /**
   * Nodes that are counted together, so that the counts of a pair stay in the processor's cache.
   */
  private static final int AT_A_TIME = 2048;

  private final Relation all;
  private final List<Division> divisions;

  /** For each pair, by the groups of both; group 0 has the nodes that are in no other. */
  private final long[][][] nodes;

  /** For each group: the installations with a node in it, and the last of them that was read. */
  private final double[][] installations;

  private final long[][] lastSeen;
  private final int[][] groups;
  private double allInstallations;
  private long lastOfAll = -1;

  private Overlaps(Relation all, List<Division> divisions) {
    var size = divisions.size();
    this.all = all;
    this.divisions = divisions;
    this.nodes = new long[size][size][];
    this.installations = new double[size][];
    this.lastSeen = new long[size][];
    this.groups = new int[size][AT_A_TIME];
    for (var first = 0; first < size; first++) {
      installations[first] = new double[width(first)];
      lastSeen[first] = LongStream.generate(() -> -1).limit(width(first)).toArray();
      for (var second = first; second < size; second++) {
        nodes[first][second] = new long[width(first) * width(second)];
      }
    }
  }

  /** Counts the nodes of the active installations. */
  static Overlaps of(Relation nodes, List<Division> divisions) throws SQLException {
    var overlaps = new Overlaps(nodes, divisions);
    try (var statement = nodes.connection().createStatement();
        var rows = statement.executeQuery(sql(divisions) + nodes + " ORDER BY 1")) {
      for (var read = overlaps.read(rows); read > 0; read = overlaps.read(rows)) {
        overlaps.count(read);
      }
    }
    return overlaps;
  }

  /** Seven groups fit into a number, which is much faster to read than seven columns. */
  private static String sql(List<Division> divisions) {
    var columns = new ArrayList<>(List.of("_installation::BIGINT", "_max_weight::DOUBLE"));
    for (var from = 0; from < divisions.size(); from += IN_A_COLUMN) {
      var packed = new ArrayList<String>();
      for (var at = from; at < Math.min(from + IN_A_COLUMN, divisions.size()); at++) {
        packed.add("((" + divisions.get(at).groupNumber() + ") << " + (at - from) * BITS + ")");
      }
      columns.add(String.join(" | ", packed));
    }
    return "SELECT " + String.join(", ", columns) + " FROM ";
  }

  /**
   * The nodes of an installation come in a row, so it is new to a group if another one was last.
   */
  private int read(ResultSet rows) throws SQLException {
    var read = 0;
    while (read < AT_A_TIME && rows.next()) {
      var installation = rows.getLong(1);
      var weight = rows.getDouble(2);
      allInstallations += installation == lastOfAll ? 0 : weight;
      lastOfAll = installation;
      for (var from = 0; from < groups.length; from += IN_A_COLUMN) {
        var packed = rows.getLong(3 + from / IN_A_COLUMN);
        for (var at = from; at < Math.min(from + IN_A_COLUMN, groups.length); at++) {
          var group = (int) (packed & 0xff);
          groups[at][read] = group;
          installations[at][group] += installation == lastSeen[at][group] ? 0 : weight;
          lastSeen[at][group] = installation;
          packed >>>= BITS;
        }
      }
      read++;
    }
    return read;
  }

  private void count(int read) {
    for (var first = 0; first < groups.length; first++) {
      for (var second = first; second < groups.length; second++) {
        var width = width(second);
        var cells = nodes[first][second];
        for (var node = 0; node < read; node++) {
          cells[groups[first][node] * width + groups[second][node]]++;
        }
      }
    }
  }

  private int width(int division) {
    return divisions.get(division).groups().size() + 1;
  }

  /** The nodes in a group of one division and in a group of another, both by their places. */
  long both(int first, int group, int second, int other) {
    return first > second
        ? both(second, other, first, group)
        : nodes[first][second][place(first, group) * width(second) + place(second, other)];
  }

  /** The nodes in a group. */
  long nodes(int division, int group) {
    return both(division, group, division, group);
  }

  long nodes() {
    return divisions.isEmpty() ? 0 : LongStream.of(nodes[0][0]).sum();
  }

  /** The installations that have a node in a group. */
  long installations(int division, int group) {
    return Math.round(installations[division][place(division, group)]);
  }

  long installations() {
    return Math.round(allInstallations);
  }

  /** Reads the nodes again, for those that meet a condition. */
  Headcount where(String condition) throws SQLException {
    return Headcount.of(all.where(condition));
  }

  /** The group without a condition, such as "other", has the nodes that are in no other. */
  private int place(int division, int group) {
    return divisions.get(division).groups().get(group).condition().isEmpty() ? 0 : group + 1;
  }
}
