package dev.usagetelemetry.transmit;

import java.time.Instant;
import java.util.UUID;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes a message as a log record of OpenTelemetry. The body is an {@code AnyValue}, which names
 * the type of each value and has whole numbers as text: <a
 * href="https://github.com/open-telemetry/opentelemetry-proto/blob/v1.11.0/opentelemetry/proto/common/v1/common.proto">common.proto</a>.
 */
final class OtlpRecord {

  private static final int SEVERITY_INFO = 9;

  private OtlpRecord() {}

  /**
   * Writes an OTLP request with one log record, whose service name is the profile's id.
   *
   * @param key the idempotency key. It goes into the record, so that a receiver can detect a
   *     repeated attempt even if a relay drops the HTTP header fields
   */
  static void write(
      String event, String profile, UUID key, Instant time, String message, JsonGenerator out) {
    out.writeStartObject().writeArrayPropertyStart("resourceLogs").writeStartObject();
    out.writeObjectPropertyStart("resource");
    writeOnlyAttribute("service.name", profile, out);
    out.writeEndObject();
    out.writeArrayPropertyStart("scopeLogs").writeStartObject();
    out.writeObjectPropertyStart("scope")
        .writeStringProperty("name", "dev.usagetelemetry")
        .writeEndObject();
    out.writeArrayPropertyStart("logRecords");
    writeRecord(event, key, time, message, out);
    out.writeEndArray().writeEndObject().writeEndArray();
    out.writeEndObject().writeEndArray().writeEndObject();
  }

  private static void writeOnlyAttribute(String name, String value, JsonGenerator out) {
    out.writeArrayPropertyStart("attributes").writeStartObject().writeStringProperty("key", name);
    out.writeObjectPropertyStart("value")
        .writeStringProperty("stringValue", value)
        .writeEndObject();
    out.writeEndObject().writeEndArray();
  }

  private static void writeRecord(
      String event, UUID key, Instant time, String message, JsonGenerator out) {
    // Compute the record's time in nanoseconds, since log stores file a record without a time under
    // 1970.
    var nanos = time.getEpochSecond() + "000000000";
    out.writeStartObject();
    out.writeStringProperty("timeUnixNano", nanos);
    out.writeStringProperty("observedTimeUnixNano", nanos);
    out.writeNumberProperty("severityNumber", SEVERITY_INFO);
    out.writeStringProperty("severityText", "INFO");
    out.writeStringProperty("eventName", event);
    out.writeName("body");
    try (var in = new JsonFactory().createParser(ObjectReadContext.empty(), message)) {
      in.nextToken();
      writeValue(in, out);
    }
    writeOnlyAttribute("log.record.uid", key.toString(), out);
    out.writeEndObject();
  }

  /**
   * Converts a JSON value of a message to an OTLP {@code AnyValue}. A message has no lists,
   * fractions or nulls.
   */
  private static void writeValue(JsonParser in, JsonGenerator out) {
    out.writeStartObject();
    switch (in.currentToken()) {
      case START_OBJECT -> {
        out.writeObjectPropertyStart("kvlistValue");
        out.writeArrayPropertyStart("values");
        while (in.nextToken() != JsonToken.END_OBJECT) {
          out.writeStartObject();
          out.writeStringProperty("key", in.currentName());
          in.nextToken();
          out.writeName("value");
          writeValue(in, out);
          out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
      }
      case VALUE_TRUE, VALUE_FALSE -> out.writeBooleanProperty("boolValue", in.getBooleanValue());
      case VALUE_NUMBER_INT -> out.writeStringProperty("intValue", in.getString());
      case VALUE_STRING -> out.writeStringProperty("stringValue", in.getString());
      default -> throw new IllegalArgumentException("a message has no " + in.currentToken());
    }
    out.writeEndObject();
  }
}
