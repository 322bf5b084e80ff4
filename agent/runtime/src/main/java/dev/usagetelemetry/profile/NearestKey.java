package dev.usagetelemetry.profile;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Suggests a valid key for a mistyped one: the key with the smallest edit distance, ignoring case.
 */
public final class NearestKey {

  private NearestKey() {}

  /**
   * Returns the end of an error message: ", did you mean ...?" or, if no key is similar, the list
   * of valid keys.
   */
  public static String hint(String unknown, Collection<String> valid) {
    var nearest = find(unknown, valid);
    return nearest == null
        ? ", valid here: " + String.join(", ", valid)
        : ", did you mean \"" + nearest + "\"?";
  }

  static String sentence(String unknown, Collection<String> valid) {
    var hint = hint(unknown, valid);
    return hint.endsWith("?") ? hint : hint + ".";
  }

  /** Returns the most similar key; null if nothing is similar. */
  public static @Nullable String find(String unknown, Collection<String> valid) {
    @Nullable String nearest = null;
    // A key is suggested only if its edit distance is below this limit. The limit is at most the
    // word's length, or "n" would be similar to "id".
    var minDistance = Math.min(unknown.length(), Math.max(2, unknown.length() / 2) + 1);
    for (var key : valid) {
      var changes = changes(unknown.toLowerCase(Locale.ROOT), key.toLowerCase(Locale.ROOT));
      if (changes < minDistance) {
        minDistance = changes;
        nearest = key;
      }
    }
    return nearest;
  }

  /** Returns the Levenshtein distance. */
  private static int changes(String from, String to) {
    var previous = new int[to.length() + 1];
    for (var j = 0; j <= to.length(); j++) {
      previous[j] = j;
    }
    for (var i = 1; i <= from.length(); i++) {
      var current = new int[to.length() + 1];
      current[0] = i;
      for (var j = 1; j <= to.length(); j++) {
        var replaced = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        current[j] = Math.min(replaced, Math.min(previous[j], current[j - 1]) + 1);
      }
      previous = current;
    }
    return previous[to.length()];
  }
}
