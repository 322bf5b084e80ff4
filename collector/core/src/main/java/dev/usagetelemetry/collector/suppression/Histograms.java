package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.duckdb.ExpressionChunk;
import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.duckdb.Relation;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the nodes by value for many SQL expressions, with one pass over the nodes for every 100
 * expressions.
 */
public final class Histograms {

  private static final String SQL =
      """
      SELECT place, %s, %s FROM (
        SELECT place, %s AS value, %s
        FROM (SELECT _slot, _share, unnest(%s) AS place, unnest(%s) AS raw FROM %s) GROUP BY 1, 2)
      GROUP BY 1, 2
      """;

  /**
   * The map key that stands for SQL's NULL. It cannot be a real value, because no range begins at
   * -2 and no text value begins with a minus sign.
   */
  static final String MISSING = "-2";

  private record Counted(int place, @Nullable String value, Headcount members) {}

  private Histograms() {}

  /**
   * Returns a map from value to nodes for each SQL expression.
   *
   * @param nodes a relation with the columns that a {@link Headcount} reads
   * @param values SQL expressions that all have the same type
   */
  public static List<Map<String, Headcount>> of(Relation nodes, List<String> values)
      throws SQLException {
    return count(nodes, values, "raw", "value");
  }

  /**
   * Returns a histogram for each numeric SQL expression. Its keys are the lower ends of ranges (1,
   * 2, 5, 10, 20 and so on), or {@link #MISSING} for NULL. Each number below {@code exactBelow} is
   * a key of its own.
   */
  static List<Map<String, Headcount>> ofSteps(Relation nodes, List<String> numbers, long exactBelow)
      throws SQLException {
    // Computing a number's histogram range is slow, so the numbers 0 to 99 are first grouped as
    // they are, and mapped to their ranges afterward.
    return count(nodes, numbers, Steps.lowerEnd("raw", 100), Steps.lowerEnd("value", exactBelow));
  }

  private static List<Map<String, Headcount>> count(
      Relation nodes, List<String> values, String early, String late) throws SQLException {
    var all = Stream.<Map<String, Headcount>>generate(TreeMap::new).limit(values.size()).toList();
    for (var some : ExpressionChunk.split(values)) {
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
