package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Records;
import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/**
 * A sum over nodes, and the rule for showing it. A sum tells about single nodes if few have
 * contributed, if one outweighs the rest, or if it is exact enough to be subtracted from another.
 */
public final class Sum implements Records.Aggregate {

  private static final MathContext PUBLISHED = new MathContext(2);

  private final long reporters;
  private final long contributors;
  private final double total;
  private final double largest;

  /**
   * A sum.
   *
   * @param reporters nodes that have the number
   * @param contributors those with a number above zero
   * @param largest of the numbers
   */
  private Sum(long reporters, long contributors, double total, double largest) {
    this.reporters = reporters;
    this.contributors = contributors;
    this.total = total;
    this.largest = largest;
  }

  /** The aggregates over a number that is not negative. */
  public static String sql(String number) {
    return "count(%1$s), count(nullif(%1$s, 0)), sum((%1$s)::DOUBLE), max(%1$s)".formatted(number);
  }

  /** The same for a fleet that is larger by this factor. */
  Sum times(double factor) {
    return new Sum(reporters, contributors, total * factor, largest * factor);
  }

  /** Another total over the same reporters, in which this many make the difference. */
  Sum withTotal(double other, long differing) {
    return new Sum(reporters, differing, other, largest);
  }

  /** The total, with two significant digits unless all may be shown; null if it is hidden. */
  public @Nullable Figure figure(Threshold threshold) {
    var minGroup = Math.max(1, threshold.minGroup());
    if (reporters < minGroup || total >= Long.MAX_VALUE / 2.0) {
      return null;
    } else if (minGroup == 1 || contributors == 0) {
      return new Figure(Math.round(total));
    } else if (contributors < minGroup || 2 * largest > total) {
      return null;
    }
    return new Figure(Math.round(BigDecimal.valueOf(total).round(PUBLISHED).doubleValue()));
  }
}
