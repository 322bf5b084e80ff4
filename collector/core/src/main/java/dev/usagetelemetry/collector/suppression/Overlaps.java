package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Counts the nodes that each bar of one chart has in common with each bar of another, for all pairs
 * of charts. It needs one pass over the nodes and little memory.
 */
final class Overlaps {

  private static final int BITS = 8;
  private static final int GROUPS_PER_COLUMN = 7;

  /**
   * The number of rows (nodes) in a batch. Batches let the counters of a pair of charts stay in the
   * processor's cache.
   */
  private static final int BATCH_SIZE = 2048;

  private final Relation all;
  private final List<Division> divisions;

  /**
   * The node counts for each pair of charts, as a flattened matrix with a cell for each pair of
   * their bars. Row and column 0 count the nodes that meet no bar's SQL condition.
   */
  private final long[][][] nodes;

  /** The number of installations with a node in each group, indexed by chart and group number. */
  private final double[][] installations;

  /** The same, with each installation divided equally among the groups in which it has a node. */
  private final double[][] divided;

  /** For each chart, the groups in which the installation that is being read has a node. */
  private final BitSet[] seen;

  private final int[][] groups;
  private double allInstallations;
  private long current = -1;
  private double weight;

  private Overlaps(Relation all, List<Division> divisions) {
    var size = divisions.size();
    this.all = all;
    this.divisions = divisions;
    this.nodes = new long[size][size][];
    this.installations = new double[size][];
    this.divided = new double[size][];
    this.seen = new BitSet[size];
    this.groups = new int[size][BATCH_SIZE];
    for (var first = 0; first < size; first++) {
      installations[first] = new double[width(first)];
      divided[first] = new double[width(first)];
      seen[first] = new BitSet();
      for (var second = first; second < size; second++) {
        nodes[first][second] = new long[width(first) * width(second)];
      }
    }
  }

  static Overlaps of(Relation nodes, List<Division> divisions) throws SQLException {
    var overlaps = new Overlaps(nodes, divisions);
    try (var statement = nodes.connection().createStatement();
        var rows = statement.executeQuery(sql(divisions) + nodes + " ORDER BY 1")) {
      for (var read = overlaps.read(rows); read > 0; read = overlaps.read(rows)) {
        overlaps.count(read);
      }
    }
    overlaps.endInstallation();
    return overlaps;
  }

  /**
   * Returns a query, up to and including FROM, for each node's installation, weight and group
   * number in each chart. Seven group numbers are packed into one column, which is much faster to
   * read than seven.
   */
  private static String sql(List<Division> divisions) {
    var columns = new ArrayList<>(List.of("_installation::BIGINT", "_max_weight::DOUBLE"));
    for (var from = 0; from < divisions.size(); from += GROUPS_PER_COLUMN) {
      var packed = new ArrayList<String>();
      for (var at = from; at < Math.min(from + GROUPS_PER_COLUMN, divisions.size()); at++) {
        packed.add("((" + divisions.get(at).groupNumber() + ") << " + (at - from) * BITS + ")");
      }
      columns.add(String.join(" | ", packed));
    }
    return "SELECT " + String.join(", ", columns) + " FROM ";
  }

  /**
   * Reads the next batch of nodes, counts each group's installations, and returns the number of
   * rows read. The rows are sorted by installation.
   */
  private int read(ResultSet rows) throws SQLException {
    var read = 0;
    while (read < BATCH_SIZE && rows.next()) {
      var installation = rows.getLong(1);
      if (installation != current) {
        endInstallation();
        current = installation;
        weight = rows.getDouble(2);
      }
      for (var from = 0; from < groups.length; from += GROUPS_PER_COLUMN) {
        var packed = rows.getLong(3 + from / GROUPS_PER_COLUMN);
        for (var at = from; at < Math.min(from + GROUPS_PER_COLUMN, groups.length); at++) {
          var group = (int) (packed & 0xff);
          groups[at][read] = group;
          seen[at].set(group);
          packed >>>= BITS;
        }
      }
      read++;
    }
    return read;
  }

  private void endInstallation() {
    allInstallations += weight;
    for (var at = 0; at < seen.length; at++) {
      for (var group = seen[at].nextSetBit(0); group >= 0; group = seen[at].nextSetBit(group + 1)) {
        installations[at][group] += weight;
        divided[at][group] += weight / seen[at].cardinality();
      }
      seen[at].clear();
    }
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

  /**
   * Returns the number of nodes that are both in bar {@code group} of chart {@code first} and in
   * bar {@code other} of chart {@code second}. All four are zero-based indexes.
   */
  long both(int first, int group, int second, int other) {
    return first > second
        ? both(second, other, first, group)
        : nodes[first][second][place(first, group) * width(second) + place(second, other)];
  }

  long nodes(int division, int group) {
    return both(division, group, division, group);
  }

  long nodes() {
    return divisions.isEmpty() ? 0 : LongStream.of(nodes[0][0]).sum();
  }

  long installations(int division, int group) {
    return whole(installations[division][place(division, group)]);
  }

  /** Returns a group's installations, counting one with nodes in two groups as a half. */
  double divided(int division, int group) {
    return divided[division][place(division, group)];
  }

  /** Returns whether an installation has nodes in several groups of a chart. */
  boolean isMixed(int division) {
    return !Arrays.equals(installations[division], divided[division]);
  }

  long installations() {
    return whole(allInstallations);
  }

  /** Rounds a sum of parts of clusters, of which any part is at least one installation. */
  private static long whole(double parts) {
    return parts > 0 ? Math.max(1, Math.round(parts)) : 0;
  }

  Headcount where(String condition) throws SQLException {
    return Headcount.of(all.where(condition));
  }

  /**
   * Converts the index of a chart's group into its position in the arrays of counts: the index plus
   * 1, or 0 for a group without an SQL condition, such as "other".
   */
  private int place(int division, int group) {
    return divisions.get(division).groups().get(group).condition().isEmpty() ? 0 : group + 1;
  }
}
