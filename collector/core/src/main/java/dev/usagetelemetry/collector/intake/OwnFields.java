package dev.usagetelemetry.collector.intake;

import dev.usagetelemetry.collector.schema.Product;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The fields in a message's product-specific sections, which help to recognize its product. */
final class OwnFields {

  /** The sections of a message that are not specific to its product. */
  private static final Set<String> COMMON = Set.of("environment", "components");

  private record Field(String section, String key) {

    boolean isIn(Product product) {
      var allowed = product.allowed().below(section);
      // A section without declared keys is a map, so any key may belong to it.
      return allowed != null && (!allowed.hasKeys() || allowed.below(key) != null);
    }
  }

  private final List<Field> fields;

  private OwnFields(List<Field> fields) {
    this.fields = fields;
  }

  static OwnFields of(JsonNode message) {
    var fields = new ArrayList<Field>();
    for (var section : message.properties()) {
      if (!COMMON.contains(section.getKey())) {
        section
            .getValue()
            .propertyNames()
            .forEach(key -> fields.add(new Field(section.getKey(), key)));
      }
    }
    return new OwnFields(fields);
  }

  int count() {
    return fields.size();
  }

  long missingIn(Product product) {
    return fields.stream().filter(field -> !field.isIn(product)).count();
  }

  boolean areAllIn(Product product) {
    return fields.stream().allMatch(field -> field.isIn(product));
  }
}
