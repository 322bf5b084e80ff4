package dev.usagetelemetry.collector.figures.days;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The components of a node, as two columns of a query.
 *
 * @param keys as a message has them; null if it has none
 * @param versions in the same order
 */
public record Components(@Nullable String keys, @Nullable String versions) {

  private static final String COLUMN = "components";

  /** A character that no name and no version has. */
  private static final String BETWEEN = "\u001f";

  /** The two columns, as SQL. Only a fake message has more than 30 components. */
  public static String columns(Product product, Relation nodes) throws SQLException {
    var exist =
        nodes.columns().contains(COLUMN)
            && product
                .field(COLUMN)
                .filter(field -> field.kind() == SchemaField.Kind.MAP)
                .isPresent();
    return Stream.of("map_keys", "map_values")
        .map(
            part ->
                exist
                    ? "array_to_string(%s(components)[1:30], chr(31))".formatted(part)
                    : "NULL::VARCHAR")
        .collect(joining(", "));
  }

  /** Their versions, by their keys in a message. */
  public Map<String, String> byKey() {
    var components = new HashMap<String, String>();
    if (keys != null && versions != null && !keys.isEmpty()) {
      var names = keys.split(BETWEEN, -1);
      var values = versions.split(BETWEEN, -1);
      for (var at = 0; at < Math.min(names.length, values.length); at++) {
        components.put(names[at], values[at]);
      }
    }
    return components;
  }
}
