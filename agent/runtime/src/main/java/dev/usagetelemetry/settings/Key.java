package dev.usagetelemetry.settings;

import dev.usagetelemetry.profile.NearestKey;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The names of the settings. Not an enum, so that a start loads fewer classes. */
public final class Key {

  static final String ENDPOINT = "endpoint";
  public static final String PRODUCT = "product";
  static final String COMPANY = "company";
  static final String MORE_INFORMATION = "more-information";
  public static final String OPT_OUT_VARIABLE = "opt-out-variable";
  public static final String PROFILES = "profiles";
  static final String FIRST_REPORT = "first-report";
  static final String INTERVAL = "interval";
  static final String CONSOLE = "console";
  static final String CONFIG = "config";
  public static final String OPTOUT = "optout";
  static final String VERSION = "version";
  static final String PRECISION = "precision";
  static final String ROTATION = "rotation";
  static final String LEDGER = "ledger";
  static final String DEBUG = "debug";
  public static final String CONSENT = "consent";
  public static final String OPTIN = "optin";
  static final String IDS = "ids";
  static final String PRIVACY = "privacy";
  static final String UNTIL = "until";
  static final String RECEIPT = "receipt";
  static final String THIRD_PARTY = "third-party";
  static final String FORMAT = "format";
  static final String HEADERS = "headers";
  static final String SPREAD = "spread";

  static final String PROPERTY = "usage.telemetry.";

  /** Not a setting, and refused: an operator who names a policy here would get no policy. */
  static final String POLICY_PROPERTY = "usage.telemetry.policy";

  /** All of them. {@code SettingsListTest} holds the documents and premain's own list to it. */
  static final String[] ALL =
      ("endpoint product company more-information opt-out-variable profiles first-report interval"
              + " console config optout version precision rotation ledger debug consent optin ids"
              + " privacy until receipt third-party format headers spread")
          .split(" ", -1);

  private Key() {}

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
