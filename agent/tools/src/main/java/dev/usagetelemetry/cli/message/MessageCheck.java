package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.model.VersionText;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates that a request body or a message from a ledger is a telemetry message.
 *
 * <p>A message is a JSON object of values and of sections, which are objects of values. A value is
 * a number, a boolean, or a string that is a version, a token (a single word), a UUID or a time
 * span.
 */
final class MessageCheck {

  private static final JsonMapper STRICT =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private MessageCheck() {}

  /**
   * Parses and validates a message, and cuts unknown suffixes off its versions as the agent does.
   *
   * @throws NotAMessage if the bytes are not a message. The reason quotes no value.
   */
  static JsonNode read(byte[] body) throws NotAMessage {
    return checked(parse(body));
  }

  static JsonNode checked(JsonNode json) throws NotAMessage {
    if (!(json instanceof ObjectNode message)) {
      throw new NotAMessage("not a JSON object");
    }
    shortenVersions(message);
    for (var part : message.properties()) {
      requireShape(StringShape.KEY.fits(part.getKey()), "a key of the message", "camelCase");
      if (part.getValue() instanceof ObjectNode section) {
        shortenVersions(section);
        checkSection(part.getKey(), section);
      } else {
        checkValue(part.getKey(), part.getValue());
      }
    }
    if (!message.has("version") && !message.has("uptime")) {
      throw new NotAMessage("the message has neither \"version\" nor \"uptime\"");
    }
    return message;
  }

  /**
   * Cuts unknown suffixes off versions, since early agents sent such texts as {@code 2.4.1-custom}.
   */
  private static void shortenVersions(ObjectNode object) {
    for (var field : object.properties()) {
      if (field.getValue().isString()
          && !StringShape.fitsAnyValue(field.getValue().stringValue())) {
        VersionText.inWord(field.getValue().stringValue())
            .ifPresent(version -> object.put(field.getKey(), version));
      }
    }
  }

  static JsonNode parse(byte[] body) throws NotAMessage {
    try {
      return STRICT.readTree(body);
    } catch (JacksonException malformed) {
      var where = malformed.getLocation();
      // Do not use the parser's message, because it quotes the sender's text.
      throw new NotAMessage(
          where == null
              ? "not JSON"
              : "not JSON: line " + where.getLineNr() + ", column " + where.getColumnNr());
    }
  }

  private static void checkSection(String name, ObjectNode section) throws NotAMessage {
    for (var field : section.properties()) {
      var key = field.getKey();
      requireShape(
          StringShape.KEY.fits(key)
              || StringShape.TOKEN.fits(key)
              || StringShape.UUID.fits(key)
              || (StringShape.VERSION.fits(key) && !VersionText.mayBeAddress(key)),
          "a key of \"" + name + "\"",
          "a word in camelCase, a version or a UUID");
      checkValue(name + "." + key, field.getValue());
    }
  }

  private static void checkValue(String key, JsonNode value) throws NotAMessage {
    var fits =
        value.isString()
            ? StringShape.fitsAnyValue(value.stringValue())
            : value.isNumber() || value.isBoolean();
    requireShape(
        fits, "the value of \"" + key + "\"", "a number, boolean, version, name, UUID or time");
  }

  private static void requireShape(boolean fits, String what, String expected) throws NotAMessage {
    if (!fits) {
      throw new NotAMessage(what + " is not " + expected);
    }
  }

  /**
   * Thrown for a body that is not a telemetry message. Its text is one line that can be shown to
   * the sender.
   */
  static final class NotAMessage extends Exception {

    NotAMessage(String reason) {
      super(reason);
    }
  }
}
