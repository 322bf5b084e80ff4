package dev.usagetelemetry.collector.schema;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of a product that were deleted for good. No schema has them, so they are neither
 * stored nor shown.
 *
 * @param names such as {@code configuration.engine}; that of a section or a tally stands for all
 *     that is in it
 */
public record DeletedFields(List<String> names) {
  public static final DeletedFields NONE = new DeletedFields(List.of());

  private static final String PROPERTIES = "properties";

  /** Whether a field is one of them, or a part of one. */
  public boolean cover(String field) {
    return names.stream().anyMatch(name -> field.equals(name) || field.startsWith(name + "."));
  }

  /** Whether any of them was in a section. */
  public boolean areIn(String section) {
    return names.stream().anyMatch(name -> name.startsWith(section + "."));
  }

  /** Changes a message, and says whether that was needed. */
  public boolean removeFromMessage(ObjectNode message) {
    var hasChanged = false;
    for (var name : names) {
      var path = path(name);
      JsonNode parent = message;
      for (var key : path.subList(0, path.size() - 1)) {
        parent = parent.path(key);
      }
      hasChanged |=
          parent instanceof ObjectNode section && section.remove(path.get(path.size() - 1)) != null;
    }
    if (message.get(SchemaField.UNKNOWN) instanceof ArrayNode lost) {
      var before = lost.size();
      hasChanged |= lost.removeIf(field -> cover(field.stringValue(""))).size() < before;
    }
    return hasChanged;
  }

  /**
   * The text of a schema without them, also in its earlier releases: a schema lists a field's
   * tokens. It is the same text if it has none of them.
   */
  public String removeFromSchema(String text) {
    if (names.isEmpty()) {
      return text;
    }
    var given = JsonMapper.shared().readTree(text);
    var schema = given.deepCopy();
    for (var name : names) {
      remove(schema, path(name));
      SchemaFile.patches(schema).forEach(patch -> remove(patch, path(name)));
    }
    return schema.equals(given) ? text : schema.toString();
  }

  private static void remove(JsonNode schema, List<String> path) {
    var key = path.get(0);
    if (path.size() > 1) {
      remove(schema.path(PROPERTIES).path(key), path.subList(1, path.size()));
      return;
    }
    if (schema.get(PROPERTIES) instanceof ObjectNode fields) {
      fields.remove(key);
    }
    if (schema.get("required") instanceof ArrayNode required) {
      required.removeIf(each -> each.stringValue("").equals(key));
    }
  }

  /**
   * The schema of one release, without the sections that have lost all their fields. They would be
   * taken for maps.
   */
  JsonNode withoutEmptySections(JsonNode release) {
    if (names.isEmpty()) {
      return release;
    }
    var schema = release.deepCopy();
    release
        .path(PROPERTIES)
        .forEachEntry(
            (key, section) -> {
              if (areIn(key)
                  && section.get(PROPERTIES) instanceof ObjectNode fields
                  && fields.isEmpty()) {
                remove(schema, List.of(key));
              }
            });
    return schema;
  }

  private static List<String> path(String name) {
    return List.of(name.split("\\.", -1));
  }
}
