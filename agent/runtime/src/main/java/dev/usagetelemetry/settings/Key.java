package dev.usagetelemetry.settings;

import dev.usagetelemetry.profile.NearestKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The names of the settings, and the only list of them: the build writes premain's from it. They
 * are texts, since the same readers also serve files with other keys, such as a policy.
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

  /** Not a setting, and refused: an operator who names a policy here would get no policy. */
  static final String POLICY_PROPERTY = "usage.telemetry.policy";

  /** Stands after the last key. */
  static final String[] ALL = DECLARED.toArray(new String[0]);

  private Key() {}

  private static String declare(String key) {
    DECLARED.add(key);
    return key;
  }

  /** All of them, for the command line. */
  public static List<String> all() {
    return List.of(ALL);
  }

  /** The key that somebody means, such as {@code first-report} for {@code First_Report}. */
  public static @Nullable String named(String typed, String... keys) {
    for (String key : keys) {
      if (isLike(typed, key) || isLike(typed, propertyOf(key))) {
        return key;
      }
    }
    return null;
  }

  /**
   * Whether two names have the same letters and digits, in any case. Creates no strings: each start
   * compares some hundred names, interpreted.
   */
  public static boolean isLike(String given, String name) {
    int i = 0;
    int j = 0;
    while (true) {
      while (i < given.length() && !Character.isLetterOrDigit(given.charAt(i))) {
        i++;
      }
      while (j < name.length() && !Character.isLetterOrDigit(name.charAt(j))) {
        j++;
      }
      if (i == given.length() || j == name.length()) {
        return i == given.length() && j == name.length();
      }
      if (withoutCase(given.charAt(i++)) != withoutCase(name.charAt(j++))) {
        return false;
      }
    }
  }

  /**
   * The letters and digits of a name, in one case: equal for names that are {@linkplain #isLike
   * alike}.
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

  /** In ASCII, one bit tells lower case from upper case. */
  private static int withoutCase(char letter) {
    return (letter < 128 ? letter : Character.toUpperCase(letter)) | 0x20;
  }

  /** Whether a doubt about this setting has to count as a "no". */
  static boolean isAboutConsent(String key) {
    return key.equals(OPTOUT) || key.equals(OPTIN) || key.equals(CONSENT) || key.equals(PRIVACY);
  }

  /** The system property for a key, such as {@code usage.telemetry.first-report}. */
  static String propertyOf(String key) {
    return PROPERTY.concat(key);
  }

  /** The environment variable for a key, such as {@code USAGE_TELEMETRY_FIRST_REPORT}. */
  static String variableOf(String key) {
    return "USAGE_TELEMETRY_".concat(key.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** The problem with an unknown key, with the key that was probably meant. */
  static String unknown(String typed, String[] keys) {
    return "is not known" + NearestKey.hint(typed, List.of(keys));
  }

  /**
   * A key that is safe to show. Text that does not look like a key is not repeated: it may be a
   * path, or a password with a comma. Lower case, since start scripts look for words in upper case.
   */
  static String shown(String typed) {
    return typed.matches("[A-Za-z_-]{1,30}") ? typed.toLowerCase(Locale.ROOT) : "(not a name)";
  }
}
