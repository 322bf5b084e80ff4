package dev.usagetelemetry.cli.server;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says why a message in a ledger lacks fields. Only the server can tell, and for that it makes a
 * second message, in which a value may have come or gone, such as a newly elected leader.
 */
final class AbsentFields {

  private static final String TOO_EARLY = "it had no value yet, but had one a moment later";

  private AbsentFields() {}

  /**
   * The reasons, by the names of the fields.
   *
   * @param entry of the ledger
   * @param later the server's answer to {@code preview}
   */
  static ObjectNode of(JsonNode entry, JsonNode later) {
    var reasons = JsonNodeFactory.instance.objectNode();
    later.path("absent").forEachEntry(reasons::set);
    var shown = entry.path("message");
    reasons.remove(onlyIn(shown, later.path("message")));
    for (var name : onlyIn(later.path("message"), shown)) {
      var section = name.split("\\.", 2)[0];
      // One line is enough for a section that is missing as a whole.
      if ((name.equals(section) || shown.has(section)) && !entry.path("leftOut").has(name)) {
        reasons.put(name, TOO_EARLY);
      }
    }
    return reasons;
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
