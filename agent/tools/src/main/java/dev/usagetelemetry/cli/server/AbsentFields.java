package dev.usagetelemetry.cli.server;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Explains for {@code preview -- COMMAND} why the first message lacks fields, and which fields
 * later messages will lack. It compares that message with a second one, made after a garbage
 * collection.
 */
final class AbsentFields {

  private static final String TOO_EARLY = "it had no value yet, but had one a moment later";

  private AbsentFields() {}

  /**
   * Returns, by field name, why a field is absent from the first message or from the second.
   *
   * @param entry the ledger entry of the first message
   * @param later the running agent's answer to {@code preview}, with the second message
   */
  static ObjectNode of(JsonNode entry, JsonNode later) {
    var reasons = JsonNodeFactory.instance.objectNode();
    later.path("absent").forEachEntry(reasons::set);
    var shown = entry.path("message");
    for (var name : onlyIn(shown, later.path("message"))) {
      if (later.path("leftOut").has(name)) {
        reasons.set(name, later.path("leftOut").get(name));
      }
    }
    for (var name : onlyIn(later.path("message"), shown)) {
      var section = name.split("\\.", 2)[0];
      // If a whole section is missing, name only the section and not each of its fields.
      if ((name.equals(section) || shown.has(section)) && !entry.path("leftOut").has(name)) {
        reasons.put(name, TOO_EARLY);
      }
    }
    return reasons;
  }

  /**
   * Returns whether a message has the section or field {@code name}, such as {@code queues} or
   * {@code queues.count}.
   */
  static boolean isIn(JsonNode message, String name) {
    return !message.at("/" + name.replace('.', '/')).isMissingNode();
  }

  private static List<String> onlyIn(JsonNode message, JsonNode other) {
    var names = new ArrayList<String>();
    message.forEachEntry((key, part) -> {
      if (!other.has(key)) {
        names.add(key);
      }
      part.propertyNames().stream()
          .filter(field -> !other.path(key).has(field))
          .forEach(field -> names.add(key + "." + field));
    });
    return names;
  }
}
