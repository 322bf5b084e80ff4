package dev.usagetelemetry.collector.suppression;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.schema.Unit;
import org.jspecify.annotations.Nullable;

/**
 * A number that may be published, because it has passed the rules that hide small groups. Only this
 * package can create one. A rule that hides a number returns null instead.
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

  static Figure ofTenths(long tenths) {
    return new Figure(tenths / 10.0);
  }

  /**
   * Returns this figure as a percentage of a total, without a decimal. That suits a sentence, or a
   * count that is rounded.
   */
  public Figure wholePercentOf(Figure total) {
    return new Figure(parts(number.longValue(), total.number.longValue(), 100));
  }

  /**
   * Scales {@code count / total} to a whole such as 100, and rounds it. A count above 0 does not
   * round to 0, nor a count below the total to the whole.
   */
  static long parts(long count, long total, long whole) {
    if (count <= 0 || count >= total) {
      return count <= 0 ? 0 : whole;
    }
    return Math.max(1, Math.min(whole - 1, Math.round((double) whole * count / total)));
  }

  /**
   * Returns the plain number for an output: a {@code Long}, or a {@code Double} for a percentage
   * with a decimal.
   */
  @JsonValue
  public Number number() {
    return number;
  }

  public boolean isZero() {
    return number.doubleValue() == 0;
  }

  /** Returns whether the figure is exactly 1, so that a noun after it must be singular. */
  public boolean isOne() {
    return number.doubleValue() == 1;
  }

  /** Formats the figure briefly with its unit, such as "3.4 million" or "50 GB". */
  public String toString(Unit unit) {
    return Quantity.of(number.longValue(), unit);
  }

  /** Formats the figure with thousands separators, such as "1,200" or "12.5". */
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
