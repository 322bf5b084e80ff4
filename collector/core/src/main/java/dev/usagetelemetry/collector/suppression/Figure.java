package dev.usagetelemetry.collector.suppression;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.schema.Unit;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A number that has passed the rules that hide small groups, and so may be published. Only this
 * package can create one.
 */
public final class Figure implements Comparable<Figure> {

  private final Number number;

  Figure(long number) {
    this.number = number;
  }

  private Figure(double percent) {
    this.number = percent;
  }

  /**
   * Returns this figure as a percentage of a total, with one decimal. That is safe to publish,
   * because both figures are.
   */
  public Figure percentOf(Figure total) {
    return percentOf(total.number.longValue());
  }

  private Figure percentOf(long total) {
    return ofTenths(parts(number.longValue(), total, 1000));
  }

  /** Rounds a percentage down to a whole number, or to its first digit if it is below 1. */
  static Figure roundedDown(double percent) {
    return percent == 0 || percent >= 1
        ? new Figure((long) percent)
        : new Figure(
            BigDecimal.valueOf(percent)
                .round(new MathContext(1, RoundingMode.FLOOR))
                .doubleValue());
  }

  static Figure ofTenths(long tenths) {
    return new Figure(tenths / 10.0);
  }

  /** Returns this figure as a whole-number percentage of a total. */
  public Figure wholePercentOf(Figure total) {
    return new Figure(parts(number.longValue(), total.number.longValue(), 100));
  }

  /**
   * Returns {@code whole * count / total}, rounded and limited to the range from 0 to {@code
   * whole}. Only a count of 0 or less gives 0, and only a count that reaches the total gives {@code
   * whole}.
   */
  static long parts(long count, long total, long whole) {
    if (count <= 0 || count >= total) {
      return count <= 0 ? 0 : whole;
    }
    return Math.max(1, Math.min(whole - 1, Math.round((double) whole * count / total)));
  }

  /** Returns a {@code Long}, or a {@code Double} for a percentage with a decimal. */
  @JsonValue
  public Number number() {
    return number;
  }

  public boolean isZero() {
    return number.doubleValue() == 0;
  }

  public boolean isOne() {
    return number.doubleValue() == 1;
  }

  /** Formats the figure briefly, such as "3.4 million" or "50 GB". */
  public String toString(Unit unit) {
    return Quantity.of(number.longValue(), unit);
  }

  /** Formats the figure as a plain number, such as "1,200" or "12.5". */
  @Override
  public String toString() {
    return number instanceof Long whole && Math.abs(whole) >= 1000
        ? "%,d".formatted(whole)
        : number.toString();
  }

  @Override
  public int compareTo(Figure other) {
    return Double.compare(number.doubleValue(), other.number.doubleValue());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Figure figure && number.equals(figure.number);
  }

  @Override
  public int hashCode() {
    return number.hashCode();
  }
}
