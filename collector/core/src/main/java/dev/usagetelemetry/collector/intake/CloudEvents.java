package dev.usagetelemetry.collector.intake;

import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Takes messages out of <a href="https://cloudevents.io">CloudEvents</a> 1.0. */
final class CloudEvents {

  private static final String SOURCE = "/usage-telemetry/";

  private CloudEvents() {}

  /** Whether a body is an event, or a batch of them. */
  static boolean matches(JsonNode body) {
    return (body.isArray() ? body.path(0) : body).has("specversion");
  }

  static List<Delivery> open(JsonNode body) {
    return (body.isArray() ? body.valueStream() : Stream.of(body)).map(CloudEvents::event).toList();
  }

  private static Delivery event(JsonNode event) {
    var id = event.path("id").stringValue("");
    return new Delivery(
        product(event.path("source").stringValue("")),
        id.isEmpty() ? null : id,
        event.path("data"));
  }

  /** The product that the source of an event names; empty if it names none. */
  static String product(String source) {
    return source.startsWith(SOURCE) ? source.substring(SOURCE.length()) : "";
  }
}
