package dev.usagetelemetry.collector.schema;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What JSON Schema has no keyword for: the {@code key=value} pairs in a {@code $comment}. Unknown
 * pairs are ignored, since a later agent may write more.
 */
record Comment(List<String> pairs) {

  static Comment of(JsonNode schema) {
    return new Comment(List.of(schema.path("$comment").asString("").split("\\s+")));
  }

  boolean has(String key, String value) {
    return pairs.contains(key + "=" + value);
  }

  /** The constant whose name, in lower case, is the value of the key. */
  <T extends Enum<T>> Optional<T> value(String key, T[] constants) {
    return Stream.of(constants)
        .filter(each -> has(key, each.name().toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  Comment and(Comment other) {
    return new Comment(Stream.concat(pairs.stream(), other.pairs.stream()).toList());
  }
}
