package dev.usagetelemetry.collector.schema;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A schema's metadata for which JSON Schema has no keyword, such as a field's unit. It is stored as
 * constants in {@code $defs}, or as {@code key=value} pairs in {@code $comment}, which schemas that
 * are kept in a data folder may have. Unknown keys and values are ignored, because a later agent
 * may write more.
 */
record Annotations(Map<String, String> values) {

  /** Reads the annotations of the schemas. If several have the same key, the last schema wins. */
  static Annotations of(JsonNode... schemas) {
    var values = new HashMap<String, String>();
    for (var schema : schemas) {
      for (var pair : schema.path("$comment").asString("").split("\\s+", -1)) {
        var parts = pair.split("=", 2);
        if (parts.length == 2) {
          values.put(parts[0], parts[1]);
        }
      }
      for (var definition : schema.path("$defs").properties()) {
        var constant = definition.getValue().path("const");
        if (constant.isString()) {
          values.put(definition.getKey(), constant.stringValue());
        }
      }
    }
    return new Annotations(Map.copyOf(values));
  }

  boolean has(String key, String value) {
    return value.equals(values.get(key));
  }

  Optional<String> text(String key) {
    return Optional.ofNullable(values.get(key));
  }

  <T extends Enum<T>> Optional<T> value(String key, T[] constants) {
    return Stream.of(constants)
        .filter(each -> has(key, each.name().toLowerCase(Locale.ROOT)))
        .findFirst();
  }
}
