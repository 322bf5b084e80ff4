package dev.usagetelemetry.capture;

import dev.usagetelemetry.entry.Typed;
import org.jspecify.annotations.Nullable;

/**
 * Reads a number or a flag that a server keeps as a text, as configurations do. No other text may
 * become a number, since enough numbers could reveal a text. So this class also detects arguments
 * that may contain a text, from which a called method could compute a number.
 */
final class TextValue {

  private TextValue() {}

  /**
   * Returns a value as a whole number: a number without its fraction, a duration or an instant as
   * seconds, anything else by parsing its text.
   *
   * @return null if the text is no whole number, or if the result is outside the bounds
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
   * Returns whether an argument of a call may contain a text of the server, such as a string, an
   * address or a list of names. Booleans, enums, classes and numbers never do.
   *
   * @param toUtility whether a static method gets the argument. Only then does an object of a
   *     server's own class count, since an instance method answers from its own state: {@code
   *     cluster.isSuspected(member)}
   */
  static boolean mayContainText(Object argument, boolean toUtility) {
    return !(argument instanceof Boolean
            || argument instanceof Enum<?>
            || argument instanceof Class<?>
            || Numbers.of(argument) != null)
        && (toUtility || argument instanceof ManyValues || PureCalls.isJdk(argument.getClass()));
  }
}
