package dev.usagetelemetry.it.shop;

import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * A name with a value that says no to telemetry.
 *
 * @param harmlessValue with which it does not
 */
record Setting(String name, String value, String harmlessValue) {

  private static final List<String> BETWEEN_WORDS = List.of(".", ".", "-", "_", "");

  /** An empty value and one that is not understood opt out too. */
  private static final List<String> OUT = List.of("true", "TRUE", "1", "yes", "on", "", "", "sure");

  /**
   * Draws one of the names that count as a system property, its spelling and its value.
   *
   * @param product in the words of its own variable
   */
  static Setting draw(Random random, String product, Source source) {
    if (source == Source.JNDI) {
      var usual = List.of("usage.telemetry.optout", "usage.telemetry.opt-out");
      return new Setting(any(usual, random), any(List.of("true", "1"), random), "false");
    }
    if (random.nextInt(8) == 0) {
      return new Setting(spell("usage telemetry opt in", random), "false", "true");
    }
    if (random.nextInt(4) == 0) {
      var guessed =
          List.of(
              "usage telemetry enabled", "enable usage telemetry", product + " telemetry enabled");
      return new Setting(
          spell(any(guessed, random), random), any(List.of("false", "0", "off"), random), "true");
    }
    var names =
        List.of(
            "usage telemetry opt out",
            "usage telemetry opt out",
            "usage telemetry disabled",
            "disable usage telemetry",
            product + " telemetry disabled",
            "do not track",
            product + " telemetry opt out");
    return new Setting(spell(any(names, random), random), any(OUT, random), "false");
  }

  private static String spell(String words, Random random) {
    var name = new StringBuilder();
    for (var word : words.split(" ", -1)) {
      var between = name.isEmpty() ? "" : any(BETWEEN_WORDS, random);
      var isCamel = !name.isEmpty() && between.isEmpty() && random.nextBoolean();
      name.append(between).append(isCamel ? Character.toUpperCase(word.charAt(0)) : word.charAt(0));
      name.append(word.substring(1));
    }
    return random.nextInt(6) == 0 ? name.toString().toUpperCase(Locale.ROOT) : name.toString();
  }

  private static String any(List<String> among, Random random) {
    return among.get(random.nextInt(among.size()));
  }

  Setting harmless() {
    return new Setting(name, harmlessValue, harmlessValue);
  }

  @Override
  public String toString() {
    return name + "=" + value;
  }
}
