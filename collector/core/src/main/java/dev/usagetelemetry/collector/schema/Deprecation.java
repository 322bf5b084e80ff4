package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * Something that a product's makers plan to remove.
 *
 * @param path of a field, of a whole tally, or of either and one of its tokens
 * @param fields that show its use: one, or all tokens of a tally
 * @param word the value that shows it, if the field is a word; otherwise empty
 * @param removal the version that removes it; empty if that is not decided
 * @param instead what to use instead; may be empty
 */
public record Deprecation(
    List<String> path, List<SchemaField> fields, String word, String removal, String instead) {

  /** Its name, as in the server's log: {@code configuration.mode.Fast}. */
  public String feature() {
    return String.join(".", path);
  }

  /** Whether it is one token. An older version may report the field, and not know the token. */
  public boolean isToken() {
    return !word.isEmpty() || (fields.get(0).isToken() && path.size() > 1);
  }
}
