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
 * Reads a message from a request's body. Keeps only the values that a release of its product can
 * send.
 */
public final class MessageReader {

  private static final int BAD_REQUEST = 400;

  private final Products products;
  private final ProductFinder finder;
  private final UnknownFields unknown;
  private final ServiceLabels labels;

  /** Stores no service labels. */
  public MessageReader(Products products, UnknownFields unknown) {
    this(products, unknown, new ServiceLabels(false, new SimpleMeterRegistry(), Clock.systemUTC()));
  }

  public MessageReader(Products products, UnknownFields unknown, ServiceLabels labels) {
    this.products = products;
    this.finder = new ProductFinder(products);
    this.unknown = unknown;
    this.labels = labels;
  }

  /** The ids of the products whose messages it takes. */
  List<String> productIds() {
    return products.all().stream().map(Product::id).toList();
  }

  /** Lets the counters of what a product's messages lose begin at 0. */
  void expect(String product) {
    unknown.expect(product);
    labels.expect(product);
  }

  /** Reads a synthetic message: the first one loads classes for seconds on a busy machine. */
  void prepare() {
    for (var product : products.all().stream().limit(1).toList()) {
      try {
        var body =
            JsonBody.parse("{\"version\":\"1.0.0\",\"uptime\":\"00:00:01\"}".getBytes(UTF_8));
        read(product, "", new Delivery("", null, body), notALoss -> {});
      } catch (RefusedRequest alsoReadsIt) {
        // Its schema may know neither field.
      }
    }
  }

  /**
   * Reads a message as it is, without an envelope.
   *
   * @throws RefusedRequest if the bytes are not a message
   */
  public StoredMessage read(String productId, byte[] body) throws RefusedRequest {
    return read(productId, productId, "", new Delivery("", null, JsonBody.parse(body)));
  }

  /** The id of the product that a request without a message names; empty if it is not known. */
  Optional<String> productOf(String inPath, String inHeader) {
    try {
      var nothing = new Delivery("", null, JsonNodeFactory.instance.objectNode());
      return Optional.of(finder.find(inPath, inHeader, nothing).id());
    } catch (RefusedRequest unknownOrAnother) {
      return Optional.empty();
    }
  }

  /** Whether it takes messages of a product. */
  boolean knows(String productId) {
    return products.find(productId).isPresent();
  }

  /**
   * Reads a message.
   *
   * @param inPath the product that the URL names; empty if none
   * @param inHeader the product that the header names; empty if none
   * @param service the label that the request has; empty if none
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
    if (text.length() > MessageBody.LONGEST) {
      throw RefusedRequest.tooLong(MessageBody.LONGEST);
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
