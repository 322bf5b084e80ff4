package dev.usagetelemetry.collector.store;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses the column {@code body} with as few calls of {@code json_transform} as possible. One call
 * cannot read a place as two types, or two keys that differ only in case.
 */
final class Transforms {
  private final List<ObjectNode> structures = new ArrayList<>();

  /** The value at a place, as SQL. It is NULL, or converted, if it has another type. */
  String value(List<String> path, String type) {
    var call = 0;
    while (call < structures.size() && !hasRoom(structures.get(call), path, type)) {
      call++;
    }
    if (call == structures.size()) {
      structures.add(JsonNodeFactory.instance.objectNode());
    }
    var parent = structures.get(call);
    for (var key : path.subList(0, path.size() - 1)) {
      parent = parent.withObjectProperty(key);
    }
    parent.put(path.get(path.size() - 1), type);
    return name(call)
        + path.stream().map(key -> "[" + DuckDb.quoteLiteral(key) + "]").collect(joining());
  }

  private static boolean hasRoom(JsonNode structure, List<String> path, String type) {
    var place = structure;
    for (var key : path) {
      if (!place.has(key)) {
        return place.isObject() && place.propertyNames().stream().noneMatch(key::equalsIgnoreCase);
      }
      place = place.get(key);
    }
    return place.stringValue("").equals(type);
  }

  /** The calls for all values so far, as columns. */
  String select() {
    return IntStream.range(0, structures.size())
        .mapToObj(
            call ->
                "json_transform(body, %s) AS %s"
                    .formatted(DuckDb.quoteLiteral(structures.get(call)), name(call)))
        .collect(joining(", "));
  }

  /** No field has a space. */
  private static String name(int call) {
    return "\"parsed " + call + "\"";
  }
}
