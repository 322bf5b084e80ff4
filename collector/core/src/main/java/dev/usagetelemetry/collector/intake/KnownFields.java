package dev.usagetelemetry.collector.intake;

import com.networknt.schema.path.NodePath;
import dev.usagetelemetry.collector.schema.Product;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Drops what a product's schema does not know, at each level. */
final class KnownFields {

  private KnownFields() {}

  static void keep(ObjectNode message, Product product, UnknownFields dropped) {
    keep(message, product.document(), product.id(), dropped);
  }

  private static void keep(ObjectNode object, JsonNode schema, String path, UnknownFields dropped) {
    if (!schema.has("properties")) {
      return; // a map, whose names the schema checks with a pattern
    }
    var properties = schema.path("properties");
    for (var name : List.copyOf(object.propertyNames())) {
      if (!properties.has(name)) {
        object.remove(name);
        dropped.countDropped(path + "." + name);
      } else if (object.get(name) instanceof ObjectNode section) {
        keep(section, properties.path(name), path + "." + name, dropped);
      }
    }
  }

  /** The place of a value in a message, as far as the schema has names for it. */
  static String name(NodePath place, Product product) {
    var known = new StringBuilder();
    JsonNode schema = product.document();
    for (var i = 0; i < place.getNameCount(); i++) {
      var name = String.valueOf(place.getElement(i));
      schema = schema.path("properties").path(name);
      if (schema.isMissingNode()) {
        break;
      }
      known.append(known.isEmpty() ? "" : ".").append(name);
    }
    return known.isEmpty() ? "the message" : "\"" + known + "\"";
  }
}
