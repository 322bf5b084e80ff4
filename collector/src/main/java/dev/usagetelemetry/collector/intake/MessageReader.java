package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a message from a request's body. Keeps only known fields, and checks them against the
 * schema.
 */
public final class MessageReader {

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final UUID NOBODY = new UUID(0, 0);

  private static final int DEEPEST = 8;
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
                          .maxNestingDepth(DEEPEST)
                          .maxNumberLength(LONGEST_NUMBER)
                          .maxStringLength(LONGEST_TEXT)
                          .maxNameLength(LONGEST_NAME)
                          .build())
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final Products products;
  private final UnknownFields unknown;

  public MessageReader(Products products, UnknownFields unknown) {
    this.products = products;
    this.unknown = unknown;
  }

  /** Reads a synthetic message: the first one loads classes for seconds on a busy machine. */
  void prepare() {
    for (var product : products.all().stream().limit(1).toList()) {
      try {
        read(product.id(), "{\"version\":\"1.0.0\",\"uptime\":\"00:00:01\"}".getBytes(UTF_8));
      } catch (RefusedRequest alsoReadsIt) {
        // Its schema may know neither field.
      }
    }
  }

  /**
   * Reads a message.
   *
   * @throws RefusedRequest if the bytes are not a message
   */
  public StoredMessage read(String productId, byte[] body) throws RefusedRequest {
    var product =
        products
            .find(productId)
            .orElseThrow(() -> new RefusedRequest(NOT_FOUND, "unknown product"));
    if (!(parse(body) instanceof ObjectNode message)) {
      throw new RefusedRequest(BAD_REQUEST, "not a JSON object");
    }
    KnownFields.keep(message, product, unknown);
    if (!message.has("version") && !message.has("uptime")) {
      throw new RefusedRequest(BAD_REQUEST, "\"version\" and \"uptime\" are missing");
    }
    validate(message, product);
    var text = STRICT.writeValueAsString(message);
    return new StoredMessage(product.id(), node(message, product, text), text);
  }

  private static JsonNode parse(byte[] body) throws RefusedRequest {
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
      return "more than %d levels deep".formatted(DEEPEST);
    } else if (words.contains("Number")) {
      return "a number has more than %d digits".formatted(LONGEST_NUMBER);
    } else if (words.contains("Name") || words.contains("name")) {
      return "a field's name has more than %,d letters".formatted(LONGEST_NAME);
    }
    return "a text has more than %,d letters".formatted(LONGEST_TEXT);
  }

  private static void validate(ObjectNode message, Product product) throws RefusedRequest {
    PlainValues.require(message);
    var errors = product.schema().validate(message);
    if (EarlierVersions.shorten(message, product, errors)) {
      errors = product.schema().validate(message);
    }
    if (!errors.isEmpty()) {
      var first = errors.get(0);
      throw new RefusedRequest(
          BAD_REQUEST,
          "%s does not match the schema (%s)"
              .formatted(
                  KnownFields.name(first.getInstanceLocation(), product), first.getKeyword()));
    }
  }

  private static UUID node(ObjectNode message, Product product, String text) {
    if (product.hasNodes()) {
      var id = message.path("cluster").path("nodeId").asString("");
      if (!id.isEmpty() && !NOBODY.equals(UUID.fromString(id))) {
        return UUID.fromString(id);
      }
    }
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }
}
