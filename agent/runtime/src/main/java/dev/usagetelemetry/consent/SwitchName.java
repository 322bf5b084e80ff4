package dev.usagetelemetry.consent;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.settings.Key;
import java.util.Collection;
import java.util.List;

/**
 * The meaning of an undocumented variable name that an operator might guess, such as {@code
 * DISABLE_KAFKA_TELEMETRY}.
 *
 * <p>Such a name has "telemetry", a product's name or "usage", and otherwise only words for on or
 * off and filler words. Any other word rules it out, as in Kubernetes's {@code
 * USAGE_TELEMETRY_SERVICE_PORT}.
 */
enum SwitchName {
  NONE,
  TURNS_ON,
  TURNS_OFF;

  /** A compile-time constant, so that using it does not load this class. */
  static final String TELEMETRY = "telemetry";

  /** Longer names are ignored, which limits the recursion that splits a name into words. */
  private static final int MAX_LENGTH = 200;

  private static final List<String> OFF =
      words(
          "disable disabled deactivate deactivated inactive off no not dont never skip suppress optout optedout");

  /** Words in a variable's name that mean "on", and filler words that do not change the meaning. */
  private static final List<String> ON =
      words(
          "enable enabled activate activated active on allow allowed consent optin optedin send sending collect"
              + " collection report reports reporting track tracking use is do mode agent usage data");

  /** Values that mean "off" besides those of {@link Typed#saysNo}. */
  private static final List<String> REFUSALS = words("disable disabled none never n deny denied");

  /**
   * Returns whether a guessed variable name means "telemetry on", "telemetry off" or neither.
   *
   * @param spelling the name, normalized by {@link Key#spelling}
   * @param variables the documented opt-out variables, from which the product names are taken
   */
  static SwitchName of(String spelling, Collection<String> variables) {
    if (!spelling.contains(TELEMETRY) || spelling.length() > MAX_LENGTH) {
      return NONE;
    }
    var name = spelling.replace(TELEMETRY, "");
    for (var variable : variables) {
      var product = Key.spelling(variable).replace(TELEMETRY, "").replace("optout", "");
      var at = product.isEmpty() ? -1 : name.indexOf(product);
      var meaning =
          at < 0 ? NONE : ofWords(name.substring(0, at) + name.substring(at + product.length()));
      if (meaning != NONE) {
        return meaning;
      }
    }
    return NONE;
  }

  private static SwitchName ofWords(String letters) {
    if (letters.isEmpty()) {
      return TURNS_ON;
    }
    for (var word : OFF) {
      if (letters.startsWith(word) && ofWords(letters.substring(word.length())) != NONE) {
        return TURNS_OFF;
      }
    }
    for (var word : ON) {
      var rest = letters.startsWith(word) ? ofWords(letters.substring(word.length())) : NONE;
      if (rest != NONE) {
        return rest;
      }
    }
    return NONE;
  }

  /**
   * Translates the value of a variable with a guessed name into a value of the setting {@code
   * optout}. If the name means "off", as {@code DISABLE_KAFKA_TELEMETRY} does, the value is
   * unchanged. Otherwise only a clear "off" value yields "true", since {@code USAGE_TELEMETRY} may
   * as well hold the path of the jar.
   */
  String asOptOut(String value) {
    return this == TURNS_OFF
        ? value
        : Boolean.toString(Typed.saysNo(value) || REFUSALS.contains(Key.spelling(value)));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }
}
