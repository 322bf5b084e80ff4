package dev.usagetelemetry.cli.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Gives each entry of a list a token that people recognize: {@code StartCmd}, {@code PdfMerge}. One
 * that is too long, or that two entries would share, ends in six digits made of the full name. So a
 * token never passes from one entry to another.
 */
final class ListTokens {

  private static final int LONGEST = 40;
  private static final int DIGITS = 6;

  private ListTokens() {}

  /**
   * The token of each entry, in their order.
   *
   * @param reserved a token that has another meaning
   */
  static Map<Listed, String> of(Collection<Listed> entries, String reserved) {
    // To the collector's columns, GetUrl and GetURL are the same.
    var wanted = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    wanted.put(reserved, 1);
    entries.forEach(entry -> wanted.merge(camelCase(entry.words()), 1, Integer::sum));
    var tokens = new LinkedHashMap<Listed, String>();
    for (var entry : entries) {
      var token = camelCase(entry.words());
      var isClear = token.length() <= LONGEST && wanted.getOrDefault(token, 0) == 1;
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
    return token.substring(0, Math.min(token.length(), LONGEST - DIGITS))
        + digest.substring(0, DIGITS);
  }
}
