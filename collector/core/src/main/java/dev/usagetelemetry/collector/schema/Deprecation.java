package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * A feature that a product's vendor plans to remove.
 *
 * @param path the path of a field or of a tally (counts by name), optionally followed by one listed
 *     value or name
 * @param fields the fields that show the feature's use: one field, or all counters of a tally
 * @param word the value that shows the use if the field's values are words, and otherwise empty
 * @param removal the version that removes the feature; empty if that is not decided
 * @param instead what to use instead; may be empty
 */
public record Deprecation(
    List<String> path, List<SchemaField> fields, String word, String removal, String instead) {

  /**
   * Returns the feature's name as the server's log prints it, such as {@code
   * configuration.mode.Fast}.
   */
  public String feature() {
    return String.join(".", path);
  }

  /**
   * Returns whether only one listed value of a field, or one counter in a field of counts by name,
   * is deprecated. An older release may report the field without knowing that value.
   */
  public boolean isToken() {
    return !word.isEmpty() || (fields.get(0).isToken() && path.size() > 1);
  }
}
