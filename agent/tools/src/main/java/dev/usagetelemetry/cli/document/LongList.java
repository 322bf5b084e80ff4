package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.model.FieldType;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The allowed words of a field that has too many for a table cell, to be listed below the
 * document's table.
 *
 * @param lines the sorted words, with one line for each initial letter
 */
record LongList(String key, int size, List<String> lines, List<String> deprecations) {

  private static final int MAX_TOKENS_IN_A_CELL = 20;

  static boolean isNeededFor(FieldType type) {
    return type instanceof FieldType.Listed listed && listed.tokens().size() > MAX_TOKENS_IN_A_CELL;
  }

  static LongList of(String key, List<String> tokens, List<String> deprecations) {
    var byInitial = new TreeMap<Character, List<String>>();
    for (var token : tokens.stream().sorted(String.CASE_INSENSITIVE_ORDER).toList()) {
      byInitial.computeIfAbsent(token.charAt(0), initial -> new ArrayList<>()).add(token);
    }
    var lines = byInitial.values().stream().map(line -> String.join(", ", line)).toList();
    return new LongList(key, tokens.size(), lines, deprecations);
  }
}
