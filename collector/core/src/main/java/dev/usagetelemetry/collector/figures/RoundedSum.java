package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Sum;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sum of counts of which coarse messages have rounded some down.
 *
 * @param highest the total if each was at the end of its step
 * @param rounded how many nodes may have rounded a count above zero
 */
record RoundedSum(Sum sum, double highest, long rounded) {

  static final int COLUMNS = Sum.COLUMNS + 2;

  /**
   * The aggregates.
   *
   * @param scaled what is added for a count
   */
  static String sql(String count, UnaryOperator<String> scaled, Rounding rounding) {
    return "%s, sum(%s), count(CASE WHEN %s AND %s > 1 THEN 1 END)"
        .formatted(
            Sum.sql(scaled.apply(count)),
            scaled.apply(rounding.highest(count)),
            rounding.isCoarse(),
            count);
  }

  static RoundedSum of(List<@Nullable Object> row, int at) {
    return new RoundedSum(
        Sum.of(row, at),
        Rows.real(row.get(at + Sum.COLUMNS)),
        Rows.number(row.get(at + Sum.COLUMNS + 1)));
  }

  RoundedSum times(double factor) {
    return new RoundedSum(sum.times(factor), highest * factor, rounded);
  }

  @Nullable Long atLeast(Threshold threshold) {
    return sum.shown(threshold);
  }

  /** Null unless it is higher. The difference is about the coarse nodes, so they must be many. */
  @Nullable Long atMost(Threshold threshold) {
    var least = atLeast(threshold);
    var most = new Sum(sum.reporters(), rounded, highest, sum.largest()).shown(threshold);
    return least == null || rounded == 0 || least.equals(most) ? null : most;
  }
}
