package dev.usagetelemetry.it.assertion;

import dev.usagetelemetry.it.endpoint.Receiver;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads parts of messages. */
public final class Messages {

  private Messages() {}

  /** The keys of an object, in order. */
  public static List<String> keys(JsonNode object) {
    return List.copyOf(object.propertyNames());
  }

  /** The last message. */
  public static JsonNode last(Receiver receiver) {
    var bodies = receiver.bodies();
    return bodies.isEmpty() ? Receiver.parse("{}") : Receiver.parse(bodies.get(bodies.size() - 1));
  }
}
