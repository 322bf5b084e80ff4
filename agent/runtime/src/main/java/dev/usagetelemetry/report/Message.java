package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.StringShape;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The message that is logged and sent. Its format follows the telemetry message of EventStoreDB.
 *
 * @param parts the keys that EventStoreDB has come first and in its order, then the server's own
 *     keys in the order given. A section or a list of members without values is dropped, since it
 *     counts as absent. An empty tally stays
 */
public record Message(Map<String, MessagePart> parts) {

  private static final List<String> REFERENCE_ORDER =
      List.of(
          "version",
          "tag",
          "uptime",
          Profile.COUNTED_FOR,
          "cluster",
          "configuration",
          "database",
          "environment",
          "gossip",
          "persistentSubscriptions",
          "projections");

  /**
   * Copies the parts into the order in which they are sent, and drops empty sections and member
   * lists.
   *
   * @throws IllegalArgumentException if a key is not a camel case word of at most 40 characters
   */
  public Message {
    var ordered = new LinkedHashMap<String, MessagePart>();
    for (var key : REFERENCE_ORDER) {
      var part = parts.get(key);
      if (part != null) {
        ordered.put(key, part);
      }
    }
    parts.forEach((key, part) -> ordered.putIfAbsent(StringShape.KEY.require(key), part));
    ordered.values().removeIf(Message::isEmpty);
    parts = Collections.unmodifiableMap(ordered);
  }

  interface Change {
    /**
     * Returns the replacement for a value, or null to remove it.
     *
     * @param key the value's key with its section, such as {@code cluster.nodeState}; a list of
     *     members or a tally counts as one value
     */
    @Nullable MessagePart of(String key, MessagePart value);
  }

  Message with(Change change) {
    var changed = new LinkedHashMap<String, MessagePart>();
    parts.forEach(
        (key, part) -> {
          if (part instanceof MessagePart.Section section) {
            var fields = new LinkedHashMap<String, Value>();
            section
                .fields()
                .forEach(
                    (name, value) -> {
                      if (change.of(key + "." + name, value) instanceof Value other) {
                        fields.put(name, other);
                      }
                    });
            changed.put(key, new MessagePart.Section(fields));
            return;
          }
          var other = change.of(key, part);
          if (other != null) {
            changed.put(key, other);
          }
        });
    return new Message(changed);
  }

  public boolean isEmpty() {
    return parts.isEmpty();
  }

  private static boolean isEmpty(MessagePart part) {
    if (part instanceof MessagePart.Section section) {
      return section.fields().isEmpty();
    }
    return part instanceof MessagePart.Members members && members.states().isEmpty();
  }
}
