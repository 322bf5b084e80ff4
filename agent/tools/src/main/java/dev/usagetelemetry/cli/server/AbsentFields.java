package dev.usagetelemetry.cli.server;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says why a trial's message lacks fields, and which of its fields later messages will lack. Only
 * the server can tell, so it is asked for a second message, which it makes after a garbage
 * collection.
 */
final class AbsentFields {

  private static final String TOO_EARLY = "it had no value yet, but had one a moment later";

  private AbsentFields() {}

  /**
   * The reasons, by the names of the fields.
   *
   * @param entry the first message, as the ledger has it
   * @param later the server's answer to {@code preview}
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
      // One line is enough for a section that is missing as a whole.
      if ((name.equals(section) || shown.has(section)) && !entry.path("leftOut").has(name)) {
        reasons.put(name, TOO_EARLY);
      }
    }
    return reasons;
  }

  /** Whether a message has a section, or a field such as {@code queues.count}. */
  static boolean isIn(JsonNode message, String name) {
    return !message.at("/" + name.replace('.', '/')).isMissingNode();
  }

  /** The sections and fields of one message that the other lacks. */
  private static List<String> onlyIn(JsonNode message, JsonNode other) {
    var names = new ArrayList<String>();
    message.forEachEntry(
        (key, part) -> {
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
