package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the nodes with each value of many expressions, and reads the nodes only once. */
public final class Histograms {

  /** So that the groups of a query fit into memory. */
  private static final int AT_A_TIME = 100;

  private static final String SQL =
      """
      SELECT place, value, %s
      FROM (SELECT _slot, _share, unnest(range(%s, %s)) AS place, unnest(%s) AS value FROM %s)
      GROUP BY 1, 2
      """;

  private record Counted(int place, String value, Headcount members) {}

  private Histograms() {}

  /**
   * For each expression, the nodes by the text of its value.
   *
   * @param nodes with the columns for a {@link Headcount}
   * @param values of one type, as SQL; never NULL
   */
  public static List<Map<String, Headcount>> of(Relation nodes, List<String> values)
      throws SQLException {
    var all = Stream.<Map<String, Headcount>>generate(TreeMap::new).limit(values.size()).toList();
    for (var from = 0; from < values.size(); from += AT_A_TIME) {
      var to = Math.min(values.size(), from + AT_A_TIME);

      for (var row :
          Records.of(
              Counted.class,
              nodes.derive(
                  SQL.formatted(Headcount.sql("1"), from, to, values.subList(from, to), nodes)))) {
        all.get(row.place()).put(row.value(), row.members());
      }
    }
    return all;
  }
}
