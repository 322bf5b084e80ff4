package dev.usagetelemetry.cli.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Makes the name (token) under which messages count each class or method of a generated list, such
 * as {@code StartCmd}. A name that is too long or ambiguous gets six hexadecimal digits of a hash
 * of the full name, which does not depend on the list's order.
 */
final class ListTokens {

  private static final int MAX_TOKEN_LENGTH = 40;
  private static final int HASH_DIGITS = 6;

  private ListTokens() {}

  /**
   * Returns each entry's name in messages, in the order of the entries.
   *
   * @param reserved a name that no entry may get, such as {@code Other}
   */
  static Map<Listed, String> of(Collection<Listed> entries, String reserved) {
    // Count duplicate names without regard to case, because GetUrl and GetURL would collide as
    // column names in the collector.
    var wanted = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    wanted.put(reserved, 1);
    entries.forEach(entry -> wanted.merge(camelCase(entry.words()), 1, Integer::sum));
    var tokens = new LinkedHashMap<Listed, String>();
    for (var entry : entries) {
      var token = camelCase(entry.words());
      var isClear = token.length() <= MAX_TOKEN_LENGTH && wanted.getOrDefault(token, 0) == 1;
      tokens.put(entry, isClear ? token : withDigits(token, entry.name()));
    }
    return tokens;
  }

  private static String camelCase(String words) {
    var token = new StringBuilder();
    for (var word : words.split("[^A-Za-z0-9]+", -1)) {
      if (!word.isEmpty()) {
        token.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return token.isEmpty() || Character.isDigit(token.charAt(0)) ? "X" + token : token.toString();
  }

  private static String withDigits(String token, String name) {
    var digest = UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    return token.substring(0, Math.min(token.length(), MAX_TOKEN_LENGTH - HASH_DIGITS))
        + digest.substring(0, HASH_DIGITS);
  }
}
