package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.message.MessageCheck.NotAMessage;
import dev.usagetelemetry.model.Format;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The body of a request in one of the agent's formats, with the unchecked message inside it. */
record Envelope(Format format, JsonNode content) {

  /** Recognizes the format by the body's keys, and unwraps the message. */
  static Envelope of(JsonNode body) throws NotAMessage {
    if (body.path("resourceLogs").isArray()) {
      var lists = body.findValues("logRecords");
      if (lists.size() != 1 || lists.get(0).size() != 1) {
        throw new NotAMessage("an OTLP request must have exactly one log record");
      }
      return new Envelope(Format.OTLP, fromAnyValue(lists.get(0).path(0).path("body")));
    }
    return body.has("specversion") && body.has("data")
        ? new Envelope(Format.CLOUDEVENTS, body.path("data"))
        : new Envelope(Format.JSON, body);
  }

  /** Converts OTLP's {@code AnyValue} to plain JSON. A kind that no message has is missing. */
  private static JsonNode fromAnyValue(JsonNode value) {
    var nodes = JsonNodeFactory.instance;
    if (value.has("kvlistValue")) {
      var object = nodes.objectNode();
      for (var pair : value.at("/kvlistValue/values")) {
        object.set(pair.path("key").asString(""), fromAnyValue(pair.path("value")));
      }
      return object;
    } else if (value.has("intValue")) {
      var number = value.path("intValue").asLongOpt();
      return number.isPresent() ? nodes.numberNode(number.getAsLong()) : nodes.missingNode();
    }
    return value.path(value.has("boolValue") ? "boolValue" : "stringValue");
  }
}
