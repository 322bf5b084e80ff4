package dev.usagetelemetry.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The names of the settings, from which the build also generates premain's list. They are strings
 * and no enum, since the same readers serve files with other keys, such as a policy.
 */
public final class Key {

  private static final List<String> DECLARED = new ArrayList<>();

  static final String ENDPOINT = declare("endpoint");
  public static final String PRODUCT = declare("product");
  static final String COMPANY = declare("company");
  static final String MORE_INFORMATION = declare("more-information");
  public static final String OPT_OUT_VARIABLE = declare("opt-out-variable");
  public static final String PROFILES = declare("profiles");
  static final String FIRST_REPORT = declare("first-report");
  static final String INTERVAL = declare("interval");
  static final String CONSOLE = declare("console");
  public static final String CONFIG = declare("config");
  public static final String OPTOUT = declare("optout");
  static final String VERSION = declare("version");
  static final String PRECISION = declare("precision");
  static final String ROTATION = declare("rotation");
  static final String LEDGER = declare("ledger");
  public static final String DEBUG = declare("debug");
  public static final String CONSENT = declare("consent");
  public static final String OPTIN = declare("optin");
  static final String IDS = declare("ids");
  static final String PRIVACY = declare("privacy");
  static final String UNTIL = declare("until");
  static final String RECEIPT = declare("receipt");
  static final String THIRD_PARTY = declare("third-party");
  static final String FORMAT = declare("format");
  static final String HEADERS = declare("headers");
  static final String SPREAD = declare("spread");
  static final String UNKNOWN_SERVERS = declare("unknown-servers");
  static final String NOTICES = declare("notices");

  static final String PROPERTY = "usage.telemetry.";

  /**
   * This property is no setting, and is refused: an operator who names a policy file in it would
   * otherwise silently get no policy.
   */
  static final String POLICY_PROPERTY = "usage.telemetry.policy";

  /** The keys of all settings. This field must be declared after the last key. */
  static final String[] ALL = DECLARED.toArray(new String[0]);

  private Key() {}

  private static String declare(String key) {
    DECLARED.add(key);
    return key;
  }

  public static List<String> all() {
    return List.of(ALL);
  }

  /**
   * Reduces a name to its letters and digits, with ASCII letters in lower case, so that different
   * spellings compare equal.
   */
  public static String spelling(String name) {
    char[] letters = name.toCharArray();
    int length = 0;
    for (char letter : letters) {
      if (Character.isLetterOrDigit(letter)) {
        letters[length++] = (char) withoutCase(letter);
      }
    }
    return new String(letters, 0, length);
  }

  static int withoutCase(char letter) {
    return (letter < 128 ? letter : Character.toUpperCase(letter)) | 0x20;
  }

  static String propertyOf(String key) {
    return PROPERTY.concat(key);
  }

  static String variableOf(String key) {
    return "USAGE_TELEMETRY_".concat(key.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
