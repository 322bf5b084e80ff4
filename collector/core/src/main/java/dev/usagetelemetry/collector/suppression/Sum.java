package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Records;
import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/**
 * A sum over nodes, and the rule for showing it. A sum tells about single installations if few have
 * contributed, if one outweighs the rest, or if it is exact enough to be subtracted from another.
 *
 * <p>A query takes two steps. The first groups by {@link #BY_INSTALLATION} and selects {@link
 * #partial}, and the second selects {@link #sql} of that.
 */
public final class Sum implements Records.Aggregate {

  /** Several installations may share a slot, which can only hide more. */
  public static final String BY_INSTALLATION = "_slot, _share";

  private static final MathContext PUBLISHED = new MathContext(2);

  private final boolean isReported;
  private final long reporters;
  private final long contributors;
  private final double total;
  private final double largest;

  /**
   * A sum.
   *
   * @param reporters the installations that have the number, at least
   * @param contributors those with a number above zero
   * @param largest the most that one installation contributes
   */
  private Sum(boolean isReported, long reporters, long contributors, double total, double largest) {
    this.isReported = isReported;
    this.reporters = reporters;
    this.contributors = contributors;
    this.total = total;
    this.largest = largest;
  }

  /**
   * The aggregates of the first step, over a number that is not negative. Each has its name before
   * it, which both a SELECT and a struct allow.
   */
  public static String partial(String name, String number) {
    return ("%1$s_reporters: count(%2$s), %1$s_contributors: count(nullif(%2$s, 0)),"
            + " %1$s_total: sum((%2$s)::DOUBLE), %1$s_largest: max(%2$s)::DOUBLE")
        .formatted(name, number);
  }

  /** The aggregates of the second step. */
  public static String sql(String name) {
    return "sum(%1$s_reporters) > 0, %2$s, %3$s, sum(%1$s_total), max(if(_slot IS NULL, %1$s_largest, %1$s_total))"
        .formatted(
            name,
            Headcount.atLeastSql(name + "_reporters"),
            Headcount.atLeastSql(name + "_contributors"));
  }

  /** The sum of a fleet that is larger by this factor. */
  Sum times(double factor) {
    return new Sum(isReported, reporters, contributors, total * factor, largest * factor);
  }

  /**
   * Another total over the same reporters, in which this many installations make the difference.
   */
  Sum withTotal(double other, long differing) {
    return new Sum(isReported, reporters, differing, other, largest);
  }

  /** Whether any node has the number. */
  boolean isReported() {
    return isReported;
  }

  /** The total, with two significant digits unless all may be shown; null if it is hidden. */
  public @Nullable Figure figure(Threshold threshold) {
    if (!isReported || total >= Long.MAX_VALUE / 2.0) {
      return null;
    } else if (threshold.hidesNothing()) {
      return new Figure(Math.round(total));
    } else if ((total == 0 ? reporters : contributors) < threshold.minGroup()
        || 2 * largest > total) {
      return null;
    }
    return new Figure(Math.round(BigDecimal.valueOf(total).round(PUBLISHED).doubleValue()));
  }
}
