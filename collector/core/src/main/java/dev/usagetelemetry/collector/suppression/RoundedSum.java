package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.store.Records;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A sum of counts of which coarse messages have rounded some down. */
public final class RoundedSum implements Records.Aggregate {

  private final Sum sum;

  /** The total if each count was at the end of its step. */
  private final double highest;

  /** How many nodes may have rounded a count above zero. */
  private final long rounded;

  private RoundedSum(Sum sum, double highest, long rounded) {
    this.sum = sum;
    this.highest = highest;
    this.rounded = rounded;
  }

  /**
   * The aggregates.
   *
   * @param scaled what is added for a count
   */
  public static String sql(String count, UnaryOperator<String> scaled, Rounding rounding) {
    return "%s, sum(%s), count(CASE WHEN %s AND %s > 1 THEN 1 END)"
        .formatted(
            Sum.sql(scaled.apply(count)),
            scaled.apply(rounding.highest(count)),
            rounding.isCoarse(),
            count);
  }

  /** The same for a fleet that is larger by this factor. */
  public RoundedSum times(double factor) {
    return new RoundedSum(sum.times(factor), highest * factor, rounded);
  }

  public @Nullable Figure atLeast(Threshold threshold) {
    return sum.figure(threshold);
  }

  /** Null unless it is higher. The difference is about the coarse nodes, so they must be many. */
  public @Nullable Figure atMost(Threshold threshold) {
    var lower = atLeast(threshold);
    var upper = sum.withTotal(highest, rounded).figure(threshold);
    return lower == null || rounded == 0 || lower.equals(upper) ? null : upper;
  }
}
