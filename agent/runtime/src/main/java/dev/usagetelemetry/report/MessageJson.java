package dev.usagetelemetry.report;

import java.io.StringWriter;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.core.util.Separators;

/**
 * Writes a message as JSON. Uses Jackson's generator and not its data binding, so that no object
 * can be serialized whole by accident, and the first report loads 700 fewer classes.
 */
public final class MessageJson {

  /** Has no buffer pool: for one message a day, keeping buffers is not worth it. */
  private static final JsonFactory JSON =
      JsonFactory.builder().recyclerPool(JsonRecyclerPools.nonRecyclingPool()).build();

  private MessageJson() {}

  /** The message as it is sent, without white space. */
  public static String compact(Message message) {
    var text = new StringWriter();
    try (var json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      write(message.parts(), json);
    }
    return text.toString();
  }

  /** The message as it is logged: indented by two spaces, lines separated by {@code \n}. */
  public static String indented(Message message) {
    return indented(compact(message));
  }

  /** Removes white space from JSON. */
  public static String compact(String json) {
    return copy(json, ObjectWriteContext.empty());
  }

  /** Formats JSON as the log shows it. */
  public static String indented(String json) {
    return copy(json, new Indented());
  }

  private static String copy(String json, ObjectWriteContext layout) {
    var text = new StringWriter();
    try (var from = JSON.createParser(ObjectReadContext.empty(), json);
        var to = JSON.createGenerator(layout, text)) {
      from.nextToken();
      to.copyCurrentStructure(from);
    }
    return text.toString();
  }

  private static void write(Map<String, ? extends MessagePart> parts, JsonGenerator json) {
    json.writeStartObject();
    parts.forEach(
        (key, part) -> {
          json.writeName(key);
          write(part, json);
        });
    json.writeEndObject();
  }

  private static void write(MessagePart part, JsonGenerator json) {
    if (part instanceof Value value) {
      write(value, json);
    } else if (part instanceof MessagePart.Section section) {
      write(section.fields(), json);
    } else if (part instanceof MessagePart.Versions versions) {
      write(versions.versions(), json);
    } else {
      json.writeStartObject();
      if (part instanceof MessagePart.Members members) {
        members
            .states()
            .forEach((id, state) -> json.writeStringProperty(id.toString(), state.name()));
      } else if (part instanceof MessagePart.Tally tally) {
        tally.counts().forEach(json::writeNumberProperty);
      } else if (part instanceof MessagePart.VersionTally tally) {
        tally.counts().forEach(json::writeNumberProperty);
      }
      json.writeEndObject();
    }
  }

  private static void write(Value value, JsonGenerator json) {
    if (value instanceof Value.Whole whole) {
      json.writeNumber(whole.value());
    } else if (value instanceof Value.Count count) {
      json.writeNumber(count.value());
    } else if (value instanceof Value.Flag flag) {
      json.writeBoolean(flag.value());
    } else if (value instanceof Value.Version version) {
      json.writeString(version.text());
    } else if (value instanceof Value.Token token) {
      json.writeString(token.name());
    } else if (value instanceof Value.Pseudonym pseudonym) {
      json.writeString(pseudonym.id().toString());
    } else if (value instanceof Value.Uptime uptime) {
      json.writeString(uptime.span().toString());
    }
  }

  /** EventStoreDB's layout; Jackson's default has a space before the colon. */
  private static final class Indented extends ObjectWriteContext.Base {
    @Override
    public boolean hasPrettyPrinter() {
      return true;
    }

    @Override
    public PrettyPrinter getPrettyPrinter() {
      var separators =
          Separators.createDefaultInstance()
              .withObjectNameValueSpacing(Separators.Spacing.AFTER)
              .withObjectEmptySeparator("");
      return new DefaultPrettyPrinter(separators)
          .withObjectIndenter(new DefaultIndenter("  ", "\n"));
    }
  }
}
