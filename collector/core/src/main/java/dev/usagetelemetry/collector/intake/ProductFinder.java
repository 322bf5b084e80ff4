package dev.usagetelemetry.collector.intake;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Finds the product that a message is stored as, and never takes it for another one. A request can
 * name it in its path, in a header field and in an envelope.
 */
final class ProductFinder {

  /** A server that has no profile, and whose operator has named it: it can be any product. */
  private static final String NAMED_BY_OPERATOR = "named-in-the-settings";

  /** A server that the agent does not recognize. No schema without a profile's id is for it. */
  private static final String UNRECOGNIZED = "jvm";

  /** One may be a field that a vendor has added to its copy of a profile. */
  private static final int FOREIGN_FIELDS = 2;

  private final Products products;
  private final Products known;
  private final Map<String, List<Product>> byProfile;

  ProductFinder(Products products) {
    this.products = products;
    this.known = products.withUnchosen();
    this.byProfile = products.all().stream().collect(groupingBy(ProductFinder::profile));
  }

  /**
   * The product of a message.
   *
   * @param inPath empty if the path names none
   * @param inHeader empty if the header names none, as with agents up to 1.0.0-rc.2
   * @throws RefusedRequest if it is unknown, or not the one that the path is for
   */
  Product find(String inPath, String inHeader, Delivery delivery) throws RefusedRequest {
    // Earlier releases took an envelope at any URL, and servers are set up that way.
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

  /** The product of a profile, if a vendor has given it exactly one other name. */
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
    // An older schema may be that of any profile, and may lack the fields of later releases.
    var other = known.find(named).filter(each -> !each.name().equals(product.name()));
    var fields = OwnFields.of(message);
    return !named.equals(UNRECOGNIZED)
        && (other.isEmpty() || 2 * fields.missingIn(product) <= fields.count());
  }

  /**
   * Whether a message that names no product is evidently another one's: that one's schema has all
   * of its fields, and this one's lacks several. Only an older agent sends such a message, so a
   * schema that is new enough to name its profile cannot be behind it.
   */
  private boolean hasFieldsOfAnother(Product product, JsonNode message) {
    var fields = OwnFields.of(message);
    return fields.missingIn(product) >= FOREIGN_FIELDS
        && product.profile().isPresent()
        && known.all().stream()
            .anyMatch(other -> fields.areAllIn(other) && !profile(other).equals(profile(product)));
  }

  private static String profile(Product product) {
    return product.profile().orElse(product.id());
  }
}
