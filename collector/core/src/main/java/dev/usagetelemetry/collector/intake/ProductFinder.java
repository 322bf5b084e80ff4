package dev.usagetelemetry.collector.intake;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Decides which product a message belongs to. A request can name the product in its path, in a
 * header, and in an envelope such as OTLP.
 */
final class ProductFinder {

  /**
   * The product id that an agent sends for a server that it does not recognize, but whose operator
   * has named it. Such a server can be any product.
   */
  private static final String NAMED_BY_OPERATOR = "named-in-the-settings";

  /** The product id that an agent sends for a server that it does not recognize. */
  private static final String UNRECOGNIZED = "jvm";

  /**
   * A message can count as another product's only if the schema lacks at least this many of its
   * fields. One is not enough, because a vendor may have added a field.
   */
  private static final int MIN_FOREIGN_FIELDS = 2;

  private final Products products;
  private final Products known;
  private final Map<String, List<Product>> byProfile;

  ProductFinder(Products products) {
    this.products = products;
    this.known = products.withUnchosen();
    this.byProfile = products.all().stream().collect(groupingBy(ProductFinder::profile));
  }

  /**
   * Returns the product of a message.
   *
   * @param inPath the product id in the URL, or an empty string
   * @param inHeader the product id in the header, or an empty string, as from agents up to
   *     1.0.0-rc.2
   * @throws RefusedRequest if no product is found, or if the path decides the product and the
   *     message belongs to another
   */
  Product find(String inPath, String inHeader, Delivery delivery) throws RefusedRequest {
    // The product in an envelope wins over the path, because earlier releases accepted an envelope
    // at any URL, and servers are still configured that way.
    var ofEnvelope = products.find(delivery.product());
    if (ofEnvelope.isPresent()) {
      return ofEnvelope.get();
    }
    var named = delivery.product().isEmpty() ? inHeader : delivery.product();
    var ofPath = products.find(inPath);
    if (ofPath.isEmpty()) {
      return products
          .find(named)
          .or(() -> renamed(named))
          .orElseThrow(RefusedRequest::unknownProduct);
    }
    var product = ofPath.get();
    var message = delivery.message();
    if (named.isEmpty() ? hasFieldsOfAnother(product, message) : !fits(product, named, message)) {
      throw RefusedRequest.otherProduct();
    }
    return product;
  }

  /**
   * Returns the product whose schema was made from this agent profile (the description of a
   * server), if there is exactly one. A vendor may have given the product another id.
   */
  private Optional<Product> renamed(String profile) {
    var all = byProfile.getOrDefault(profile, List.of());
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }

  private boolean fits(Product product, String named, JsonNode message) {
    if (named.equals(product.id())) {
      return true;
    }
    var profile = product.profile();
    if (profile.isPresent()) {
      var isRenamed = !profile.get().equals(product.id());
      return named.equals(profile.get())
          || product.history().releases().stream()
              .anyMatch(release -> release.profile().equals(Optional.of(named)))
          || (isRenamed && named.equals(NAMED_BY_OPERATOR));
    }
    // This older schema does not name its server, and may be out of date. So refuse a message only
    // if its server is unrecognized, or if it names another known product and the schema lacks over
    // half of the message's fields.
    var other = known.find(named).filter(each -> !each.name().equals(product.name()));
    var fields = OwnFields.of(message);
    return !named.equals(UNRECOGNIZED)
        && (other.isEmpty() || 2 * fields.missingIn(product) <= fields.count());
  }

  /**
   * Returns whether a message clearly belongs to another product, whose schema has all of its
   * product-specific fields while this product's lacks several. It is false if this product's
   * schema is too old to name its server, and so may be out of date.
   */
  private boolean hasFieldsOfAnother(Product product, JsonNode message) {
    var fields = OwnFields.of(message);
    return fields.missingIn(product) >= MIN_FOREIGN_FIELDS
        && product.profile().isPresent()
        && known.all().stream()
            .anyMatch(other -> fields.areAllIn(other) && !profile(other).equals(profile(product)));
  }

  private static String profile(Product product) {
    return product.profile().orElse(product.id());
  }
}
