package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.schema.TextFile;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the JSON body of a request, and enforces limits on its size and depth. */
final class JsonBody {

  private static final int BAD_REQUEST = 400;

  /**
   * The nesting limit for a whole request. OTLP's JSON takes four levels for each level of a
   * message, and eight around it.
   */
  private static final int MAX_REQUEST_DEPTH = 40;

  private static final int MAX_MESSAGE_DEPTH = 8;
  private static final String TOO_DEEP = "more than %d levels deep".formatted(MAX_MESSAGE_DEPTH);
  private static final int MAX_NUMBER_DIGITS = 40;
  private static final int MAX_STRING_LENGTH = 1024;
  private static final int MAX_NAME_LENGTH = 256;

  private static final String TOO_LONG_NAME =
      "a field's name has more than %,d letters".formatted(MAX_NAME_LENGTH);

  /**
   * The size limit for JSON that is parsed at once. Only an OTLP request may be larger, and it is
   * parsed one record at a time.
   */
  static final int MAX_BYTES = 4 * 1024 * 1024;

  /**
   * Bounds the memory of the parsed tree. A batch of 1,000 ordinary messages has 150,000 JSON
   * tokens.
   */
  private static final int MAX_TOKENS = 500_000;

  /** Notepad and other editors put these bytes at the start of a UTF-8 file. */
  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(UTF_8);

  /**
   * A parser with limits that leave room for real messages, which have three levels and numbers of
   * up to 19 digits. It allows long strings, because an envelope such as a CloudEvent may have
   * them.
   */
  private static final JsonMapper STRICT =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_REQUEST_DEPTH)
                          .maxNumberLength(MAX_NUMBER_DIGITS)
                          .maxTokenCount(MAX_TOKENS)
                          // Jackson counts a name's bytes, of which a character has up to three.
                          .maxNameLength(3 * MAX_NAME_LENGTH)
                          .build())
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private JsonBody() {}

  static JsonNode parse(byte[] body) throws RefusedRequest {
    if (body.length > MAX_BYTES) {
      throw RefusedRequest.tooLong(MAX_BYTES);
    }
    try {
      return STRICT.readTree(body);
    } catch (StreamConstraintsException tooMuch) {
      throw new RefusedRequest(BAD_REQUEST, limit(String.valueOf(tooMuch.getMessage())));
    } catch (JacksonException malformed) {
      throw notJson(malformed);
    }
  }

  static Slice withoutByteOrderMark(byte[] body) {
    var mark = BYTE_ORDER_MARK.length;
    var hasMark = body.length >= mark && Arrays.equals(body, 0, mark, BYTE_ORDER_MARK, 0, mark);
    return hasMark ? new Slice(body, mark, body.length - mark) : new Slice(body, 0, body.length);
  }

  /**
   * Returns whether the body starts with an opening brace, which no OTLP request in Protobuf does.
   */
  static boolean beginsAsObject(Slice body) {
    return body.length() > 0 && body.bytes()[body.offset()] == '{';
  }

  /**
   * Returns a refusal with only the error's position, because the parser's message quotes the
   * sender's text.
   */
  static RefusedRequest notJson(JacksonException malformed) {
    if (TextFile.isMalformedUtf8(malformed)) {
      return new RefusedRequest(BAD_REQUEST, "not UTF-8");
    }
    var where = malformed.getLocation();
    return new RefusedRequest(
        BAD_REQUEST,
        where == null || where.getLineNr() < 1
            ? "not JSON"
            : "not JSON: line " + where.getLineNr() + ", column " + where.getColumnNr());
  }

  /**
   * Translates Jackson's message about a limit, which names its methods, into a reason for the
   * sender.
   */
  private static String limit(String words) {
    if (words.contains("nesting")) {
      return TOO_DEEP;
    } else if (words.contains("Number")) {
      return "a number has more than %d digits".formatted(MAX_NUMBER_DIGITS);
    } else if (words.contains("Token")) {
      return "more than %,d names, values and brackets".formatted(MAX_TOKENS);
    }
    return TOO_LONG_NAME;
  }

  /**
   * Enforces the limits on depth and string length for one message, which are stricter than a
   * request's.
   */
  static void requireSmall(JsonNode message) throws RefusedRequest {
    if (depth(message) > MAX_MESSAGE_DEPTH) {
      throw new RefusedRequest(BAD_REQUEST, TOO_DEEP);
    }
    requireShortTexts(message);
  }

  private static void requireShortTexts(JsonNode value) throws RefusedRequest {
    if (value.isString() && value.stringValue().length() > MAX_STRING_LENGTH) {
      throw new RefusedRequest(
          BAD_REQUEST, "a text has more than %,d letters".formatted(MAX_STRING_LENGTH));
    }
    for (var name : value.propertyNames()) {
      if (name.length() > MAX_NAME_LENGTH) {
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
