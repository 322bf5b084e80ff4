package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the body of a request, within limits. */
final class JsonBody {

  private static final int BAD_REQUEST = 400;

  /** OpenTelemetry takes four levels for each one of a message, and eight around it. */
  private static final int DEEPEST_ENVELOPE = 40;

  private static final int DEEPEST = 8;
  private static final String TOO_DEEP = "more than %d levels deep".formatted(DEEPEST);
  private static final int LONGEST_NUMBER = 40;
  private static final int LONGEST_TEXT = 1024;
  private static final int LONGEST_NAME = 256;

  private static final String TOO_LONG_NAME =
      "a field's name has more than %,d letters".formatted(LONGEST_NAME);

  /** In bytes. Only OTLP may be longer, and that is parsed a record at a time. */
  static final int LONGEST = 4 * 1024 * 1024;

  /** Bounds the memory of a tree. A thousand events with ordinary messages have 150,000. */
  private static final int MOST_TOKENS = 500_000;

  /** Notepad and other editors put it before the text. */
  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(UTF_8);

  /**
   * A message has three levels, its longest number 19 digits and its longest text 64. An envelope
   * may have long texts.
   */
  private static final JsonMapper STRICT =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(DEEPEST_ENVELOPE)
                          .maxNumberLength(LONGEST_NUMBER)
                          .maxTokenCount(MOST_TOKENS)
                          .maxNameLength(LONGEST_NAME)
                          .build())
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private JsonBody() {}

  static JsonNode parse(byte[] body) throws RefusedRequest {
    if (body.length > LONGEST) {
      throw RefusedRequest.tooLong(LONGEST);
    }
    var json = withoutMark(body);
    try {
      // Only UTF-8: Jackson would guess UTF-16 from the first bytes.
      var bytes = ByteBuffer.wrap(body, json.offset(), json.length());
      return STRICT.readTree(UTF_8.newDecoder().decode(bytes).toString());
    } catch (CharacterCodingException notUtf8) {
      throw new RefusedRequest(BAD_REQUEST, "not UTF-8");
    } catch (StreamConstraintsException tooMuch) {
      throw new RefusedRequest(BAD_REQUEST, limit(String.valueOf(tooMuch.getMessage())));
    } catch (JacksonException malformed) {
      throw notJson(malformed);
    }
  }

  static Slice withoutMark(byte[] body) {
    var mark = BYTE_ORDER_MARK.length;
    var hasMark = body.length >= mark && Arrays.equals(body, 0, mark, BYTE_ORDER_MARK, 0, mark);
    return hasMark ? new Slice(body, mark, body.length - mark) : new Slice(body, 0, body.length);
  }

  /** No request in Protobuf begins with that byte. */
  static boolean beginsAsObject(Slice body) {
    return body.length() > 0 && body.bytes()[body.offset()] == '{';
  }

  /** Not in the parser's own words, which quote the text. */
  static RefusedRequest notJson(JacksonException malformed) {
    var where = malformed.getLocation();
    return new RefusedRequest(
        BAD_REQUEST,
        where == null
            ? "not JSON"
            : "not JSON: line " + where.getLineNr() + ", column " + where.getColumnNr());
  }

  /** The parser's words name the limit, and then its own methods. */
  private static String limit(String words) {
    if (words.contains("nesting")) {
      return TOO_DEEP;
    } else if (words.contains("Number")) {
      return "a number has more than %d digits".formatted(LONGEST_NUMBER);
    } else if (words.contains("Token")) {
      return "more than %,d names, values and brackets".formatted(MOST_TOKENS);
    }
    return TOO_LONG_NAME;
  }

  /** Holds a message to its own limits, which are less than those of an envelope. */
  static void requireSmall(JsonNode message) throws RefusedRequest {
    if (depth(message) > DEEPEST) {
      throw new RefusedRequest(BAD_REQUEST, TOO_DEEP);
    }
    requireShortTexts(message);
  }

  private static void requireShortTexts(JsonNode value) throws RefusedRequest {
    if (value.isString() && value.stringValue().length() > LONGEST_TEXT) {
      throw new RefusedRequest(
          BAD_REQUEST, "a text has more than %,d letters".formatted(LONGEST_TEXT));
    }
    for (var name : value.propertyNames()) {
      if (name.length() > LONGEST_NAME) {
        throw new RefusedRequest(BAD_REQUEST, TOO_LONG_NAME);
      }
    }
    for (var below : value) {
      requireShortTexts(below);
    }
  }

  private static int depth(JsonNode value) {
    var deepest = 0;
    for (var below : value) {
      deepest = Math.max(deepest, depth(below));
    }
    return value.isContainer() ? deepest + 1 : 0;
  }
}
