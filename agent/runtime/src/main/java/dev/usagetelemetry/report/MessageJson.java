package dev.usagetelemetry.report;

import java.io.StringWriter;
import java.util.Map;
import java.util.function.Consumer;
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

  /**
   * Creates parsers and generators without a buffer pool, which is not worth its memory for one
   * message a day.
   */
  private static final JsonFactory JSON =
      JsonFactory.builder().recyclerPool(JsonRecyclerPools.nonRecyclingPool()).build();

  private MessageJson() {}

  /** Returns the message as it is sent, without white space. */
  public static String compact(Message message) {
    return written(json -> new PartWriter(json).object(message.parts()));
  }

  /** Returns the JSON that {@code content} writes, without white space. */
  public static String written(Consumer<JsonGenerator> content) {
    var text = new StringWriter();
    try (var json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      content.accept(json);
    }
    return text.toString();
  }

  /** Returns the message as it is logged: indented by two spaces, lines separated by {@code \n}. */
  public static String indented(Message message) {
    return indented(compact(message));
  }

  public static String compact(String json) {
    return copy(json, ObjectWriteContext.empty());
  }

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

  private static final class PartWriter implements MessagePart.Visitor<JsonGenerator> {
    private final JsonGenerator json;

    PartWriter(JsonGenerator json) {
      this.json = json;
    }

    @Override
    public JsonGenerator whole(Value.Whole part) {
      return json.writeNumber(part.value());
    }

    @Override
    public JsonGenerator count(Value.Count part) {
      return json.writeNumber(part.value());
    }

    @Override
    public JsonGenerator flag(Value.Flag part) {
      return json.writeBoolean(part.value());
    }

    @Override
    public JsonGenerator version(Value.Version part) {
      return json.writeString(part.text());
    }

    @Override
    public JsonGenerator token(Value.Token part) {
      return json.writeString(part.name());
    }

    @Override
    public JsonGenerator pseudonym(Value.Pseudonym part) {
      return json.writeString(part.id().toString());
    }

    @Override
    public JsonGenerator uptime(Value.Uptime part) {
      return json.writeString(part.span().toString());
    }

    @Override
    public JsonGenerator section(MessagePart.Section part) {
      return object(part.fields());
    }

    @Override
    public JsonGenerator members(MessagePart.Members part) {
      return object(part.states());
    }

    @Override
    public JsonGenerator tally(MessagePart.Tally part) {
      return counts(part.counts());
    }

    @Override
    public JsonGenerator versionTally(MessagePart.VersionTally part) {
      return counts(part.counts());
    }

    @Override
    public JsonGenerator versions(MessagePart.Versions part) {
      return object(part.versions());
    }

    JsonGenerator object(Map<?, ? extends MessagePart> parts) {
      json.writeStartObject();
      parts.forEach((key, part) -> {
        json.writeName(key.toString());
        part.accept(this);
      });
      return json.writeEndObject();
    }

    private JsonGenerator counts(Map<String, Long> counts) {
      json.writeStartObject();
      counts.forEach(json::writeNumberProperty);
      return json.writeEndObject();
    }
  }

  /**
   * Indents JSON as EventStoreDB's telemetry does, without Jackson's default space before the
   * colon.
   */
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
