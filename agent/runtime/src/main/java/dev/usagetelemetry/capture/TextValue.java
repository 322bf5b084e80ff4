package dev.usagetelemetry.capture;

import dev.usagetelemetry.entry.Typed;
import org.jspecify.annotations.Nullable;

/**
 * Reads a number or a flag that a server keeps as a text, as configurations do. No other text
 * becomes a number, since enough numbers could reveal a text. So this class also tells which
 * arguments may contain one, from which a method could compute a number.
 */
final class TextValue {

  private TextValue() {}

  /**
   * The number that a value is, or that its text says.
   *
   * @return null if there is none, or if it is outside the bounds in the profile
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

  /** Whether a value is or says true or false, yes or no, on or off; null when it says neither. */
  static @Nullable Boolean flag(Object value) {
    if (value instanceof Boolean flag) {
      return flag;
    }
    var text = Comparing.text(value);
    return Typed.saysYes(text) ? (Boolean) true : Typed.saysNo(text) ? (Boolean) false : null;
  }

  /**
   * Whether an argument may contain a text: a text itself, its letters, an address, a list of
   * names.
   *
   * @param toUtility whether a static method gets it. A static method computes something from its
   *     argument, but an object answers from what it knows: {@code cluster.isSuspected(member)}.
   */
  static boolean mayContainText(Object argument, boolean toUtility) {
    return !(argument instanceof Boolean
            || argument instanceof Enum<?>
            || argument instanceof Class<?>
            || Numbers.of(argument) != null)
        && (toUtility || argument instanceof ManyValues || PureCalls.isJdk(argument.getClass()));
  }
}
