package dev.usagetelemetry.cli.list;

import dev.usagetelemetry.profile.Jsonc;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a parsed profile back as JSON text. A branded jar needs that for a profile whose lists
 * were expanded.
 */
public final class JsoncText {

  private JsoncText() {}

  public static String of(Jsonc json) {
    var text = new StringWriter();
    try (var to = JsonMapper.shared().writerWithDefaultPrettyPrinter().createGenerator(text)) {
      write(json, to);
    }
    return text.toString().replace("\r\n", "\n") + "\n";
  }

  private static void write(Jsonc json, JsonGenerator to) {
    if (json instanceof Jsonc.Obj object) {
      to.writeStartObject();
      object.members().forEach((key, value) -> write(value, to.writeName(key)));
      to.writeEndObject();
    } else if (json instanceof Jsonc.Arr array) {
      to.writeStartArray();
      array.items().forEach(item -> write(item, to));
      to.writeEndArray();
    } else if (json instanceof Jsonc.Str string) {
      to.writeString(string.text());
    } else if (json instanceof Jsonc.Num number) {
      to.writeNumber(number.digits());
    } else if (json instanceof Jsonc.Bool bool) {
      to.writeBoolean(bool.value());
    } else {
      to.writeNull();
    }
  }
}
