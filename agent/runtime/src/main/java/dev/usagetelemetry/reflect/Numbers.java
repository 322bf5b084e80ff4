package dev.usagetelemetry.reflect;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

public final class Numbers {

  private Numbers() {}

  /**
   * Returns a number as it is, a duration as whole seconds and an instant as seconds since 1970;
   * null for any other value.
   */
  public static @Nullable Number of(@Nullable Object value) {
    if (value instanceof Duration duration) {
      return duration.toSeconds();
    } else if (value instanceof Instant instant) {
      return instant.getEpochSecond();
    }
    return value instanceof Number number ? number : null;
  }

  /**
   * Returns the number as a long.
   *
   * @throws ReadingFailed if it is a fraction or too large, since a truncated number would be wrong
   */
  public static long toLongExact(Number number) {
    if (!isWhole(number)) {
      throw new ReadingFailed("was not a whole number, or was too large");
    }
    return number.longValue();
  }

  /**
   * Returns whether a number is an integer that fits a long. A BigDecimal is compared exactly,
   * since a double could lose its fraction.
   */
  private static boolean isWhole(Number number) {
    return number instanceof BigDecimal exact
        ? exact.compareTo(BigDecimal.valueOf(exact.longValue())) == 0
        : number.longValue() == number.doubleValue();
  }

  public static int compare(Number left, Number right) {
    return isWhole(left) && isWhole(right)
        ? Long.compare(left.longValue(), right.longValue())
        : Double.compare(left.doubleValue(), right.doubleValue());
  }

  /**
   * Adds or subtracts two whole numbers; a duration or an instant counts as its seconds. Returns
   * null for any other type, and fails on a fraction or an overflow.
   */
  public static @Nullable Long sum(Object left, Object right, boolean minus) {
    var a = of(left);
    var b = of(right);
    if (a == null || b == null) {
      return null;
    }
    try {
      return minus
          ? Math.subtractExact(toLongExact(a), toLongExact(b))
          : Math.addExact(toLongExact(a), toLongExact(b));
    } catch (ArithmeticException overflow) {
      throw new ReadingFailed("was a sum that is too large");
    }
  }
}
