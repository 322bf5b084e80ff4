package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.store.Rows;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sum over nodes, and the rule for showing it. A sum tells about single nodes if few have
 * contributed, if one outweighs the rest, or if it is exact enough to be subtracted from another.
 *
 * @param reporters nodes that have the number
 * @param contributors those with a number above zero
 * @param largest of the numbers
 */
public record Sum(long reporters, long contributors, double total, double largest) {

  /** How many columns {@link #sql} has. */
  public static final int COLUMNS = 4;

  private static final MathContext PUBLISHED = new MathContext(2);

  /** The aggregates over a number that is not negative. */
  public static String sql(String number) {
    return "count(%1$s), count(nullif(%1$s, 0)), sum((%1$s)::DOUBLE), max(%1$s)".formatted(number);
  }

  /** Reads them from a row, starting at a column. */
  public static Sum of(List<@Nullable Object> row, int at) {
    return new Sum(
        Rows.number(row.get(at)),
        Rows.number(row.get(at + 1)),
        Rows.real(row.get(at + 2)),
        Rows.real(row.get(at + 3)));
  }

  /** The same for a fleet that is larger by this factor. */
  public Sum times(double factor) {
    return new Sum(reporters, contributors, total * factor, largest * factor);
  }

  /** The total, with two significant digits unless all may be shown; null if it is hidden. */
  public @Nullable Long shown(Threshold threshold) {
    var least = Math.max(1, threshold.least());
    if (reporters < least || total >= Long.MAX_VALUE / 2.0) {
      return null;
    } else if (least == 1 || contributors == 0) {
      return Math.round(total);
    } else if (contributors < least || 2 * largest > total) {
      return null;
    }
    return Math.round(BigDecimal.valueOf(total).round(PUBLISHED).doubleValue());
  }
}
