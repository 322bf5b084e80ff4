package dev.usagetelemetry.settings;

import dev.usagetelemetry.profile.NearestKey;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Matches the keys that people type into arguments and files with the known keys. A start without
 * such settings never loads this class.
 */
public final class TypedKeys {

  private TypedKeys() {}

  /**
   * Returns the known key that a typed key means, such as {@code first-report} for {@code
   * First_Report}; null if there is none.
   */
  public static @Nullable String named(String typed, String... keys) {
    for (String key : keys) {
      if (isLike(typed, key) || isLike(typed, Key.propertyOf(key))) {
        return key;
      }
    }
    return null;
  }

  /** Returns whether two names are equal, ignoring case and everything but letters and digits. */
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
      if (Key.withoutCase(given.charAt(i++)) != Key.withoutCase(name.charAt(j++))) {
        return false;
      }
    }
  }

  /**
   * Returns whether the key is {@code optout}, {@code optin}, {@code consent} or {@code privacy},
   * whose unclear value must never be read as permission to send.
   */
  static boolean isAboutConsent(String key) {
    return key.equals(Key.OPTOUT)
        || key.equals(Key.OPTIN)
        || key.equals(Key.CONSENT)
        || key.equals(Key.PRIVACY);
  }

  /**
   * Returns the error text for an unknown key, with the key that was probably meant or else all
   * valid keys.
   */
  static String unknown(String typed, String[] keys) {
    return "is not known" + NearestKey.hint(typed, List.of(keys));
  }

  /**
   * Returns a typed key in lower case for the log, since start scripts search the output for
   * upper-case words. Text that does not look like a key yields "(not a name)": it may be a path or
   * part of a password.
   */
  static String shown(String typed) {
    return typed.matches("[A-Za-z_-]{1,30}") ? typed.toLowerCase(Locale.ROOT) : "(not a name)";
  }
}
