package dev.usagetelemetry.collector.schema;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What JSON Schema has no keyword for, such as a unit: the constants in the {@code $defs} of a
 * field. Schemas up to 1.0.0-rc.2 have them only as {@code key=value} pairs in a {@code $comment}.
 * Unknown keys and values are ignored, since a later agent may write more.
 */
record Annotations(Map<String, String> values) {

  /** Of two schemas that have the same key, the later one counts. */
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

  /** The constant whose name, in lower case, is the value of the key. */
  <T extends Enum<T>> Optional<T> value(String key, T[] constants) {
    return Stream.of(constants)
        .filter(each -> has(key, each.name().toLowerCase(Locale.ROOT)))
        .findFirst();
  }
}
