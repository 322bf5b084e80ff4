package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.store.Expressions;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the nodes with each value of many expressions, and reads the nodes only once. */
public final class Histograms {

  private static final String SQL =
      """
      SELECT place, %s, %s FROM (
        SELECT place, %s AS value, %s
        FROM (SELECT _slot, _share, unnest(%s) AS place, unnest(%s) AS raw FROM %s) GROUP BY 1, 2)
      GROUP BY 1, 2
      """;

  /** The text that stands for NULL. No step has this lower end, and no word begins with a minus. */
  static final String MISSING = "-2";

  private record Counted(int place, @Nullable String value, Headcount members) {}

  private Histograms() {}

  /**
   * For each expression, the nodes by the text of its value.
   *
   * @param nodes with the columns for a {@link Headcount}
   * @param values of one type, as SQL
   */
  public static List<Map<String, Headcount>> of(Relation nodes, List<String> values)
      throws SQLException {
    return count(nodes, values, "raw", "value");
  }

  /** For each number, the nodes by the lower end of its {@link Steps step}. */
  static List<Map<String, Headcount>> ofSteps(Relation nodes, List<String> numbers)
      throws SQLException {
    // A step is slow to compute, so equal small numbers are counted first.
    var early = "if(raw NOT BETWEEN 0 AND 99, %s, raw)".formatted(Steps.lowerEnd("raw"));
    return count(nodes, numbers, early, Steps.lowerEnd("value"));
  }

  private static List<Map<String, Headcount>> count(
      Relation nodes, List<String> values, String early, String late) throws SQLException {
    var all = Stream.<Map<String, Headcount>>generate(TreeMap::new).limit(values.size()).toList();
    for (var some : Expressions.split(values)) {
      var sql =
          SQL.formatted(
              late,
              Headcount.MERGED,
              early,
              Headcount.PARTIAL,
              some.places(),
              some.list("%s"),
              nodes);
      for (var row : Records.of(Counted.class, nodes.derive(sql))) {
        all.get(row.place()).put(requireNonNullElse(row.value(), MISSING), row.members());
      }
    }
    return all;
  }
}
