package dev.usagetelemetry.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A closed list of tokens, each with the words by which a text of the machine is recognized. */
final class TokenTable {

  /** For a text that no row recognizes. */
  static final String OTHER = "Other";

  private record Row(String token, Pattern words) {}

  private final List<Row> rows = new ArrayList<>();

  /** Adds a token. Case does not matter in its words, but they have to be whole. */
  TokenTable with(String token, String... words) {
    var any = String.join("|", Arrays.stream(words).map(Pattern::quote).toList());
    rows.add(new Row(token, Pattern.compile("(?i)(?<![a-z0-9])(?:" + any + ")(?![a-z0-9])")));
    return this;
  }

  /** The first token with a word in the text. */
  Optional<String> find(String text) {
    return rows.stream().filter(row -> row.words.matcher(text).find()).map(Row::token).findFirst();
  }

  /** The token of a text, or {@link #OTHER}; empty for a blank text, which says nothing. */
  Optional<String> findOrOther(String text) {
    return text.isBlank() ? Optional.empty() : find(text).or(() -> Optional.of(OTHER));
  }

  /** All tokens, and then some that have no words. */
  List<String> tokensAnd(String... more) {
    var tokens = new ArrayList<>(rows.stream().map(Row::token).toList());
    tokens.addAll(List.of(more));
    return List.copyOf(tokens);
  }
}
