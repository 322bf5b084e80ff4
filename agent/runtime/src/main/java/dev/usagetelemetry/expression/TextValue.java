package dev.usagetelemetry.expression;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.reflect.Comparing;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Numbers;
import dev.usagetelemetry.reflect.PureCalls;
import org.jspecify.annotations.Nullable;

/**
 * Parses a number or a flag that a server keeps as a text, as configurations do. No other text may
 * become a number, since enough numbers could reveal it. So this class also detects the arguments
 * of a call that may contain a text.
 */
final class TextValue {

  private TextValue() {}

  /**
   * Returns a value as a whole number: a number without its fraction, a duration or an instant as
   * seconds, anything else by parsing its text. Null unless the result is a whole number from
   * {@code min} to {@code max}, inclusive.
   */
  static @Nullable Long number(Object value, int min, int max) {
    var number = Numbers.of(value);
    try {
      var whole =
          number == null ? Long.parseLong(Comparing.text(value).strip()) : number.longValue();
      return whole >= min && whole <= max ? whole : null;
    } catch (NumberFormatException noWholeNumber) {
      return null;
    }
  }

  static @Nullable Boolean flag(Object value) {
    if (value instanceof Boolean flag) {
      return flag;
    }
    var text = Comparing.text(value);
    return Typed.saysYes(text) ? (Boolean) true : Typed.saysNo(text) ? (Boolean) false : null;
  }

  /**
   * Returns whether an argument of a call may contain a text of the server, such as a string or an
   * address. Booleans, enums, classes, numbers, durations and instants never do.
   *
   * @param toUtility whether the called method is static. If not, an object of a server's own class
   *     does not count, since a method such as {@code cluster.isSuspected(member)} answers from its
   *     own state
   */
  static boolean mayContainText(Object argument, boolean toUtility) {
    return !(argument instanceof Boolean
            || argument instanceof Enum<?>
            || argument instanceof Class<?>
            || Numbers.of(argument) != null)
        && (toUtility || argument instanceof ManyValues || PureCalls.isJdk(argument.getClass()));
  }
}
