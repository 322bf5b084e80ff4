package dev.usagetelemetry.report;

import java.time.Duration;

/**
 * A length of time in the format of EventStoreDB's messages: {@code [-][d.]hh:mm:ss[.fffffff]}, the
 * constant ("c") format of .NET's {@code System.TimeSpan}.
 *
 * @param ticks units of 100 ns, the finest that the format can show
 */
public record TimeSpan(long ticks) {

  private static final int NANOS_PER_TICK = 100;
  private static final long PER_SECOND = 10_000_000;
  private static final long PER_MINUTE = 60 * PER_SECOND;
  private static final long PER_HOUR = 60 * PER_MINUTE;
  private static final long PER_DAY = 24 * PER_HOUR;

  /**
   * Converts a duration, rounded down to 100 ns.
   *
   * @throws ArithmeticException if the duration exceeds about 29,000 years
   */
  public static TimeSpan of(Duration duration) {
    var wholeSeconds = Math.multiplyExact(duration.getSeconds(), PER_SECOND);
    return new TimeSpan(Math.addExact(wholeSeconds, duration.getNano() / NANOS_PER_TICK));
  }

  /**
   * Formats the span as .NET does: days appear only from one day on, and the fraction, always seven
   * digits, only if it is not 0.
   */
  @Override
  public String toString() {
    var text = new StringBuilder(ticks < 0 ? "-" : "");
    var days = magnitude(ticks / PER_DAY);
    if (days > 0) {
      text.append(days).append('.');
    }
    appendPadded(text, magnitude(ticks % PER_DAY / PER_HOUR), 2);
    appendPadded(text.append(':'), magnitude(ticks % PER_HOUR / PER_MINUTE), 2);
    appendPadded(text.append(':'), magnitude(ticks % PER_MINUTE / PER_SECOND), 2);
    var fraction = magnitude(ticks % PER_SECOND);
    if (fraction > 0) {
      appendPadded(text.append('.'), fraction, 7);
    }
    return text.toString();
  }

  /**
   * Returns the absolute value of a component such as the days. Negating the whole span instead
   * would overflow for {@code Long.MIN_VALUE}.
   */
  private static long magnitude(long part) {
    return Math.abs(part);
  }

  private static void appendPadded(StringBuilder text, long number, int width) {
    var digits = Long.toString(number);
    text.append("0".repeat(width - digits.length())).append(digits);
  }
}
