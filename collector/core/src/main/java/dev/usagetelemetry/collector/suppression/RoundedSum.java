package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.identity.Rounding;
import java.math.RoundingMode;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Sum} of counts, some of which agents may have rounded down for privacy. The true sum
 * lies between a lower and an upper bound.
 */
public final class RoundedSum implements Records.Aggregate {

  /** The SQL aggregates that combine the rows of {@link #partial} into one sum. */
  public static final String SQL =
      Sum.sql("counts") + ", sum(highest), " + Headcount.atLeastSql("rounded");

  private final Sum sum;

  /**
   * The upper bound of the sum, in which each count that an agent rounded down has the highest
   * value that it may represent.
   */
  private final double highest;

  /**
   * A lower bound of the number of installations whose agent may have rounded its count down for
   * privacy.
   */
  private final long rounded;

  private RoundedSum(Sum sum, double highest, long rounded) {
    this.sum = sum;
    this.highest = highest;
    this.rounded = rounded;
  }

  /**
   * Returns the SQL aggregates that sum a count and its upper bound for each installation. The rows
   * must have the column {@code _is_coarse}, which is true if the agent may have rounded its counts
   * down.
   *
   * @param scaled maps the SQL for a count to the SQL for the value that is added, such as that
   *     count per day
   */
  public static String partial(String count, UnaryOperator<String> scaled) {
    return "%s, highest: sum((%s)::DOUBLE), rounded: count(CASE WHEN _is_coarse AND %s > 1 THEN 1 END)"
        .formatted(
            Sum.partial("counts", scaled.apply(count)),
            scaled.apply(Rounding.highest(count, "_is_coarse")),
            count);
  }

  /** Returns this sum multiplied by a factor, to extrapolate it to a larger fleet. */
  public RoundedSum times(double factor) {
    return new RoundedSum(sum.times(factor), highest * factor, rounded);
  }

  public boolean isReported() {
    return sum.isReported();
  }

  /** Returns the sum, which is rounded down if it is the lower end of a range. */
  public @Nullable Figure atLeast(Threshold threshold) {
    return atMost(threshold) == null
        ? sum.figure(threshold)
        : sum.figure(threshold, RoundingMode.FLOOR);
  }

  /**
   * Returns the upper bound of a sum of rounded-down counts, or null if it is hidden or equals the
   * lower bound. Enough installations must round, because only they cause the difference.
   */
  public @Nullable Figure atMost(Threshold threshold) {
    var lower = sum.figure(threshold);
    var upper = sum.withTotal(highest, rounded);
    return lower == null || lower.equals(upper.figure(threshold))
        ? null
        : upper.figure(threshold, RoundingMode.CEILING);
  }
}
