package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.identity.NodeKey;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Precision;
import dev.usagetelemetry.collector.store.StoredMessage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates a message and turns it into a {@link StoredMessage}, with only the values that a
 * release of its product can send.
 */
public final class MessageReader {

  private static final int BAD_REQUEST = 400;

  private final Products products;
  private final ProductFinder finder;
  private final UnknownFields unknown;
  private final ServiceLabels labels;

  /** Creates a reader that never stores a service label (the operator's name for a service). */
  public MessageReader(Products products, UnknownFields unknown) {
    this(products, unknown, new ServiceLabels(false, new SimpleMeterRegistry(), Clock.systemUTC()));
  }

  public MessageReader(Products products, UnknownFields unknown, ServiceLabels labels) {
    this.products = products;
    this.finder = new ProductFinder(products);
    this.unknown = unknown;
    this.labels = labels;
  }

  List<String> productIds() {
    return products.all().stream().map(Product::id).toList();
  }

  void expect(String product) {
    unknown.expect(product);
    labels.expect(product);
  }

  /**
   * Reads a synthetic message, because the first read loads classes, which takes seconds on a busy
   * machine.
   */
  void warmUp() {
    for (var product : products.all().stream().limit(1).toList()) {
      try {
        var body =
            JsonBody.parse("{\"version\":\"1.0.0\",\"uptime\":\"00:00:01\"}".getBytes(UTF_8));
        read(product, "", new Delivery("", null, body), notALoss -> {});
      } catch (RefusedRequest alsoReadsIt) {
        // A refusal is harmless: this message only serves to load the classes.
      }
    }
  }

  /**
   * Reads a bare JSON message that has no envelope such as OTLP.
   *
   * @throws RefusedRequest if the bytes are not a valid message
   */
  public StoredMessage read(String productId, byte[] body) throws RefusedRequest {
    return read(productId, productId, "", new Delivery("", null, JsonBody.parse(body)));
  }

  /**
   * Returns the id of the known product that a request names in its path, or else in its header.
   * Returns empty if there is none, or if the header names a product that does not fit the path.
   */
  Optional<String> productOf(String inPath, String inHeader) {
    try {
      var nothing = new Delivery("", null, JsonNodeFactory.instance.objectNode());
      return Optional.of(finder.find(inPath, inHeader, nothing).id());
    } catch (RefusedRequest unknownOrAnother) {
      return Optional.empty();
    }
  }

  boolean knows(String productId) {
    return products.find(productId).isPresent();
  }

  /**
   * Finds the message's product, and validates the message against its schemas. The product ids
   * from the URL and the header, and the service label, are empty strings if absent.
   */
  StoredMessage read(String inPath, String inHeader, String service, Delivery delivery)
      throws RefusedRequest {
    var product = finder.find(inPath, inHeader, delivery);
    try {
      return read(product, service, delivery, dropped -> unknown.count(product.id(), dropped));
    } catch (RefusedRequest refused) {
      throw refused.of(product.id());
    }
  }

  private StoredMessage read(
      Product product, String service, Delivery delivery, Consumer<Dropped> losses)
      throws RefusedRequest {
    JsonBody.requireSmall(delivery.message());
    if (!(delivery.message() instanceof ObjectNode message)) {
      throw new RefusedRequest(BAD_REQUEST, "not a JSON object");
    }
    var deleted = products.deletedFields(product.id());
    var hadJava = Precision.hasJava(message);
    deleted.removeFromMessage(message);
    var dropped = KnownFields.keep(message, product);
    if (!message.has("version") && !message.has("uptime")) {
      throw new RefusedRequest(BAD_REQUEST, "\"version\" and \"uptime\" are missing or invalid");
    }

    var text = message.toString();
    if (text.length() > MessageBody.MAX_BYTES) {
      throw RefusedRequest.tooLong(MessageBody.MAX_BYTES);
    }
    dropped.stream()
        .filter(
            each -> each.reason() != Dropped.Reason.UNKNOWN_FIELD || !deleted.areIn(each.field()))
        .forEach(losses);
    var isLabeled = labels.add(service, product.id(), message);
    var node = NodeKey.of(product, message, isLabeled ? service + text : text, delivery.key());
    var isMarked = Precision.keep(message, hadJava);
    return new StoredMessage(product.id(), node, isLabeled || isMarked ? message.toString() : text);
  }
}
