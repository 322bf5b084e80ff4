package dev.usagetelemetry.cli.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Makes a token (a name in messages) for each class or method of a generated list, such as {@code
 * StartCmd}. One that would be too long or ambiguous ends in six hexadecimal digits of a hash of
 * the full name, so that it does not depend on the order of the entries.
 */
final class ListTokens {

  private static final int MAX_TOKEN_LENGTH = 40;
  private static final int HASH_DIGITS = 6;

  private ListTokens() {}

  /**
   * Returns each entry's token (its name in messages), in the order of the entries.
   *
   * @param reserved a token that no entry may get, such as {@code Other}
   */
  static Map<Listed, String> of(Collection<Listed> entries, String reserved) {
    // Ignore case, because the collector's column names do: GetUrl and GetURL would collide.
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
