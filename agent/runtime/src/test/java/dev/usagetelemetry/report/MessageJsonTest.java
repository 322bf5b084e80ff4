package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.StringShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class MessageJsonTest {

  /** The specification's example: the message of a single EventStoreDB node. */
  @Test
  void writes_the_reference_message_byte_for_byte() throws IOException {
    var text = Files.readString(Path.of("src/test/resources/reference-message.json")).strip();
    var message = message(JsonMapper.shared().readTree(text));
    assertThat(MessageJson.indented(message)).isEqualTo(text);
    // None of its strings has any white space.
    assertThat(MessageJson.compact(message)).isEqualTo(text.replaceAll("\\s", ""));
  }

  /** With its parts in the opposite order, so that the message has to put them in order. */
  private static Message message(JsonNode json) {
    var keys = new ArrayList<>(json.propertyNames());
    Collections.reverse(keys);
    var parts = new LinkedHashMap<String, MessagePart>();
    for (var key : keys) {
      parts.put(key, json.get(key).isObject() ? object(json.get(key)) : value(json.get(key)));
    }
    return new Message(parts);
  }

  private static MessagePart object(JsonNode json) {
    var fields = new LinkedHashMap<String, Value>();
    for (var field : json.properties()) {
      if (StringShape.UUID.fits(field.getKey())) {
        var leader = new Value.Token(field.getValue().asString());
        return new MessagePart.Members(Map.of(UUID.fromString(field.getKey()), leader));
      }
      fields.put(field.getKey(), value(field.getValue()));
    }
    return new MessagePart.Section(fields);
  }

  private static Value value(JsonNode json) {
    if (!json.isString()) {
      return json.isBoolean() ? new Value.Flag(json.asBoolean()) : new Value.Whole(json.asLong());
    }
    var text = json.asString();
    if (StringShape.UUID.fits(text)) {
      return new Value.Pseudonym(UUID.fromString(text));
    } else if (StringShape.TIME_SPAN.fits(text)) {
      return new Value.Uptime(new TimeSpan(710_115_732));
    }
    return StringShape.TOKEN.fits(text) ? new Value.Token(text) : new Value.Version(text);
  }

  @Test
  void writes_every_kind_of_value() {
    List<Value> values =
        List.of(
            new Value.Whole(Long.MIN_VALUE),
            new Value.Count(Long.MAX_VALUE),
            new Value.Flag(true),
            new Value.Version("4.4.0"),
            new Value.Token("Leader"),
            new Value.Pseudonym(new UUID(0xABCDEF, 0)),
            new Value.Uptime(new TimeSpan(1)));
    assertThat(values.stream().<Class<?>>map(Value::getClass))
        .as("all kinds that there are")
        .containsExactlyInAnyOrder(Value.class.getDeclaredClasses());

    assertThat(values.stream().map(value -> MessageJson.compact(new Message(Map.of("key", value)))))
        .containsExactly(
            "{\"key\":-9223372036854775808}",
            "{\"key\":9223372036854775807}",
            "{\"key\":true}",
            "{\"key\":\"4.4.0\"}",
            "{\"key\":\"Leader\"}",
            "{\"key\":\"00000000-00ab-cdef-0000-000000000000\"}",
            "{\"key\":\"00:00:00.0000001\"}");
  }

  @Test
  void writes_a_tally_in_its_order() {
    var counts = new LinkedHashMap<String, Long>();
    counts.put("Streams", 0L);
    counts.put("Classic", 12L);
    assertThat(MessageJson.compact(new Message(Map.of("groups", new MessagePart.Tally(counts)))))
        .isEqualTo("{\"groups\":{\"Streams\":0,\"Classic\":12}}");
  }

  @Test
  void writes_a_message_without_parts() {
    assertThat(MessageJson.compact(new Message(Map.of()))).isEqualTo("{}");
  }
}
