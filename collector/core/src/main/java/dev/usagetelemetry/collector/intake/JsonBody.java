package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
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

  /** Notepad and other editors put it before the text. */
  private static final String BYTE_ORDER_MARK = "\ufeff";

  /** A message has three levels, its longest number 19 digits and its longest text 64. */
  private static final JsonMapper STRICT =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(DEEPEST_ENVELOPE)
                          .maxNumberLength(LONGEST_NUMBER)
                          .maxStringLength(LONGEST_TEXT)
                          .maxNameLength(LONGEST_NAME)
                          .build())
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private JsonBody() {}

  static JsonNode parse(byte[] body) throws RefusedRequest {
    try {
      // Only UTF-8: Jackson would guess UTF-16 from the first bytes.
      var text = UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
      return STRICT.readTree(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text);
    } catch (CharacterCodingException notUtf8) {
      throw new RefusedRequest(BAD_REQUEST, "not UTF-8");
    } catch (StreamConstraintsException tooMuch) {
      throw new RefusedRequest(BAD_REQUEST, limit(String.valueOf(tooMuch.getMessage())));
    } catch (JacksonException malformed) {
      var where = malformed.getLocation();
      // Not the parser's own words, which quote the text.
      throw new RefusedRequest(
          BAD_REQUEST,
          where == null
              ? "not JSON"
              : "not JSON: line " + where.getLineNr() + ", column " + where.getColumnNr());
    }
  }

  /** The parser's words name the limit, and then its own methods. */
  private static String limit(String words) {
    if (words.contains("nesting")) {
      return TOO_DEEP;
    } else if (words.contains("Number")) {
      return "a number has more than %d digits".formatted(LONGEST_NUMBER);
    } else if (words.contains("Name") || words.contains("name")) {
      return "a field's name has more than %,d letters".formatted(LONGEST_NAME);
    }
    return "a text has more than %,d letters".formatted(LONGEST_TEXT);
  }

  /** Holds a message to its own limit, which is less than that of an envelope. */
  static void requireShallow(JsonNode message) throws RefusedRequest {
    if (depth(message) > DEEPEST) {
      throw new RefusedRequest(BAD_REQUEST, TOO_DEEP);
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
