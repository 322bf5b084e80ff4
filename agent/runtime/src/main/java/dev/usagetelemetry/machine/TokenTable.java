package dev.usagetelemetry.machine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Maps a text about the machine to a token (a name from a fixed list), by the words that identify
 * each token.
 */
final class TokenTable {

  static final String OTHER = "Other";

  private record Row(String token, Pattern words) {}

  private final List<Row> rows = new ArrayList<>();

  /**
   * Adds a token (a name that messages may carry) and the words that identify it in a text, as
   * whole words and ignoring case.
   */
  TokenTable with(String token, String... words) {
    var any = String.join("|", Arrays.stream(words).map(Pattern::quote).toList());
    rows.add(new Row(token, Pattern.compile("(?i)(?<![a-z0-9])(?:" + any + ")(?![a-z0-9])")));
    return this;
  }

  Optional<String> find(String text) {
    return rows.stream().filter(row -> row.words.matcher(text).find()).map(Row::token).findFirst();
  }

  /**
   * Returns the first name in this table that a word in the text identifies, or else {@link
   * #OTHER}; empty for a blank text.
   */
  Optional<String> findOrOther(String text) {
    return text.isBlank() ? Optional.empty() : find(text).or(() -> Optional.of(OTHER));
  }

  List<String> tokensAnd(String... more) {
    var tokens = new ArrayList<>(rows.stream().map(Row::token).toList());
    tokens.addAll(List.of(more));
    return List.copyOf(tokens);
  }
}
