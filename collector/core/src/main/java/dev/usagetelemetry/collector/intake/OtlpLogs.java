package dev.usagetelemetry.collector.intake;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Takes messages out of OpenTelemetry's log records: <a
 * href="https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding">OTLP/HTTP in JSON</a>.
 */
final class OtlpLogs {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,19}");

  private OtlpLogs() {}

  static boolean matches(JsonNode body) {
    return body.has("resourceLogs");
  }

  /**
   * One for each record.
   *
   * @param key of the request, null if it has none
   */
  static List<Delivery> open(JsonNode body, @Nullable String key) {
    var deliveries = new ArrayList<Delivery>();
    for (var resource : body.path("resourceLogs")) {
      var product = attribute(resource.path("resource"), "service.name").orElse("");
      for (var scope : resource.path("scopeLogs")) {
        for (var entry : scope.path("logRecords")) {
          // A relay drops the agent's headers, but keeps the attributes of its record.
          var inRequest = key == null ? null : key + "/" + deliveries.size();
          var own = attribute(entry, "log.record.uid").orElse(inRequest);
          deliveries.add(new Delivery(product, own, value(entry.path("body"))));
        }
      }
    }
    return deliveries;
  }

  private static Optional<String> attribute(JsonNode owner, String name) {
    return owner
        .path("attributes")
        .valueStream()
        .filter(each -> each.path("key").stringValue("").equals(name))
        .findFirst()
        .flatMap(each -> each.at("/value/stringValue").stringValueOpt());
  }

  /** An {@code AnyValue} as plain JSON; null for a kind that no message has. */
  private static JsonNode value(JsonNode any) {
    if (any.has("kvlistValue")) {
      var object = NODES.objectNode();
      for (var pair : any.at("/kvlistValue/values")) {
        object.set(pair.path("key").stringValue(""), value(pair.path("value")));
      }
      return object;
    }
    var digits = any.path("intValue").stringValue("");
    if (WHOLE_NUMBER.matcher(digits).matches()) {
      return NODES.numberNode(new BigInteger(digits));
    }
    return Stream.of("stringValue", "boolValue", "intValue")
        .filter(any::has)
        .map(any::path)
        .findFirst()
        .orElse(NODES.nullNode());
  }

  /** The answer of the protocol, which has a body, and names how many records are not stored. */
  static Reply reply(List<RefusedRequest> refused) {
    var answer = NODES.objectNode();
    if (!refused.isEmpty()) {
      answer
          .putObject("partialSuccess")
          .put("rejectedLogRecords", String.valueOf(refused.size()))
          .put("errorMessage", refused.get(0).reason());
    }
    return Reply.document(200, "application/json", answer.toString());
  }
}
