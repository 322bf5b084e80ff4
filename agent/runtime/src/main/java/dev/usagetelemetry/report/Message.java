package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.StringShape;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The message that is logged and sent, in the format of EventStoreDB's telemetry.
 *
 * @param parts the values by key. EventStoreDB's keys come first, in its order, and the others in
 *     the order given. An empty section or list of members is dropped as absent, but an empty tally
 *     stays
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
     * Returns the replacement for a value, or null to remove it. A tally or a list of members is
     * one value.
     *
     * @param key the value's key with its section, such as {@code cluster.nodeState}
     */
    @Nullable MessagePart of(String key, MessagePart value);
  }

  Message with(Change change) {
    var changed = new LinkedHashMap<String, MessagePart>();
    parts.forEach((key, part) -> {
      if (part instanceof MessagePart.Section section) {
        var fields = new LinkedHashMap<String, Value>();
        section
            .fields()
            .forEach((name, value) -> {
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
