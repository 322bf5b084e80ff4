package dev.usagetelemetry.consent;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.settings.Key;
import java.util.Collection;
import java.util.List;

/**
 * What a name means that nobody has documented, but that an operator would guess, such as {@code
 * USAGE_TELEMETRY_ENABLED} or {@code DISABLE_KAFKA_TELEMETRY}.
 *
 * <p>A name is a switch if it has the word "telemetry", the name of a product or "usage", and
 * besides these only words for turning something on or off, in any order. Any other word makes it
 * the name of something else, as in Kubernetes's {@code USAGE_TELEMETRY_SERVICE_PORT}.
 */
enum SwitchName {
  NONE,
  TURNS_ON,
  TURNS_OFF;

  /** A constant, so that a start can look for it without loading this class. */
  static final String TELEMETRY = "telemetry";

  /** Limits the depth of the search. */
  private static final int LONGEST = 200;

  private static final List<String> OFF =
      words(
          "disable disabled deactivate deactivated inactive off no not dont never skip suppress optout optedout");

  /** Words for "on", and words that change nothing. */
  private static final List<String> ON =
      words(
          "enable enabled activate activated active on allow allowed consent optin optedin send sending collect"
              + " collection report reports reporting track tracking use is do mode agent usage data");

  /** Values that mean "off" besides those of {@link Typed#saysNo}. */
  private static final List<String> REFUSALS = words("disable disabled none never n deny denied");

  /**
   * Reads a name.
   *
   * @param spelling of the name, as {@link Key#spelling} gives it
   * @param variables documented opt-outs; what is left of each without "telemetry" and "optout" is
   *     a product's name
   */
  static SwitchName of(String spelling, Collection<String> variables) {
    if (!spelling.contains(TELEMETRY) || spelling.length() > LONGEST) {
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
   * The value of {@code optout} that says the same. Under a name for "on", only a clear no counts:
   * {@code USAGE_TELEMETRY} may as well hold the path of the jar.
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
