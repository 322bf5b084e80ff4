package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.store.Records;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A {@link Sum} of counts of which coarse messages have rounded some down. */
public final class RoundedSum implements Records.Aggregate {

  /** The aggregates of the second step. */
  public static final String SQL =
      Sum.sql("counts") + ", sum(highest), " + Headcount.atLeastSql("rounded");

  private final Sum sum;

  /** The total if each count was at the end of its step. */
  private final double highest;

  /** How many installations may have rounded a count, at least. */
  private final long rounded;

  private RoundedSum(Sum sum, double highest, long rounded) {
    this.sum = sum;
    this.highest = highest;
    this.rounded = rounded;
  }

  /**
   * The aggregates of the first step, over rows with the column {@code _is_coarse}.
   *
   * @param scaled what is added for a count
   */
  public static String partial(String count, UnaryOperator<String> scaled) {
    return "%s, highest: sum((%s)::DOUBLE), rounded: count(CASE WHEN _is_coarse AND %s > 1 THEN 1 END)"
        .formatted(
            Sum.partial("counts", scaled.apply(count)),
            scaled.apply(Rounding.highest(count, "_is_coarse")),
            count);
  }

  /** The sum of a fleet that is larger by this factor. */
  public RoundedSum times(double factor) {
    return new RoundedSum(sum.times(factor), highest * factor, rounded);
  }

  /** Whether any node has the count. */
  public boolean isReported() {
    return sum.isReported();
  }

  public @Nullable Figure atLeast(Threshold threshold) {
    return sum.figure(threshold);
  }

  /** Null unless it is higher. The difference is about the coarse nodes, so they must be many. */
  public @Nullable Figure atMost(Threshold threshold) {
    var lower = atLeast(threshold);
    var upper = sum.withTotal(highest, rounded).figure(threshold);
    return lower == null || lower.equals(upper) ? null : upper;
  }
}
