package dev.usagetelemetry.collector.intake;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Decides which product a message belongs to, and refuses a message that was posted to another
 * product's URL. A request can name the product in its path, in a header and in an envelope.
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
   * How many of a message's fields a schema must lack before the message counts as another
   * product's. One is not enough, because a vendor may have added a field.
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
   * @throws RefusedRequest if the product is unknown, or is not the product in the path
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
    // This older schema does not say which server it describes, and may lack the fields of later
    // releases. Refuse only an unrecognized server's message, or one that names another known
    // product while the schema lacks more than half of its fields.
    var other = known.find(named).filter(each -> !each.name().equals(product.name()));
    var fields = OwnFields.of(message);
    return !named.equals(UNRECOGNIZED)
        && (other.isEmpty() || 2 * fields.missingIn(product) <= fields.count());
  }

  /**
   * Returns whether a message that names no product clearly belongs to another product: that
   * product's schema has all of its fields, and this product's schema lacks several. It is false
   * for an old schema that names no agent profile, which may simply be out of date.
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
