package dev.usagetelemetry.transmit;

import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts JSON to OpenTelemetry's {@code AnyValue}, which names the type of each value and has
 * whole numbers as text: <a
 * href="https://github.com/open-telemetry/opentelemetry-proto/blob/v1.11.0/opentelemetry/proto/common/v1/common.proto">common.proto</a>.
 */
final class OtlpValue {

  private OtlpValue() {}

  /** Converts a message, which has no lists, fractions or nulls. */
  static String of(String message) {
    var text = new StringWriter();
    var factory = new JsonFactory();
    try (var in = factory.createParser(ObjectReadContext.empty(), message);
        var out = factory.createGenerator(ObjectWriteContext.empty(), text)) {
      in.nextToken();
      write(in, out);
    }
    return text.toString();
  }

  private static void write(JsonParser in, JsonGenerator out) {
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
          write(in, out);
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
