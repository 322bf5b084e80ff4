package dev.usagetelemetry.collector.suppression;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.schema.Unit;
import org.jspecify.annotations.Nullable;

/**
 * A number that may be published. Only this package makes one, by a rule of {@link Threshold}, and
 * every output takes its numbers in this type. Where a rule hides a number, it returns null.
 */
public final class Figure implements Comparable<Figure> {

  private final Number number;

  Figure(long number) {
    this.number = number;
  }

  private Figure(double percent) {
    this.number = percent;
  }

  /** With one decimal. It tells nothing that the two figures do not. */
  public Figure percentOf(Figure total) {
    return percentOf(total.number.longValue());
  }

  private Figure percentOf(long total) {
    return ofTenths(parts(number.longValue(), total, 1000));
  }

  static Figure ofTenths(long tenths) {
    return new Figure(tenths / 10.0);
  }

  /** Without a decimal, for a sentence, or for a count that is rounded. */
  public Figure wholePercentOf(Figure total) {
    return new Figure(parts(number.longValue(), total.number.longValue(), 100));
  }

  /** Rounding never makes some into none, or most into all. */
  static long parts(long count, long total, long whole) {
    if (count <= 0 || count >= total) {
      return count <= 0 ? 0 : whole;
    }
    return Math.max(1, Math.min(whole - 1, Math.round((double) whole * count / total)));
  }

  /** For the outputs: a {@code Long}, or a {@code Double} for a percentage with a decimal. */
  @JsonValue
  public Number number() {
    return number;
  }

  public boolean isZero() {
    return number.doubleValue() == 0;
  }

  /** Whether a noun after it is singular. */
  public boolean isOne() {
    return number.doubleValue() == 1;
  }

  /** With a unit, and shortened: "3.4 million", "50 GB". */
  public String toString(Unit unit) {
    return Quantity.of(number.longValue(), unit);
  }

  /** As people read it: "1,200", "12.5". */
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
