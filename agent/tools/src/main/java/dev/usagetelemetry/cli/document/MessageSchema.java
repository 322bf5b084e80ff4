package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.document.Dictionary.Entry;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.report.CommonField;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the JSON Schema of a product's messages (draft 2020-12). Every field is optional and has a
 * fixed type, and no other field can be sent.
 */
final class MessageSchema {

  private static final String ONE_OF = "one of ";
  private static final String COUNT_OF_EACH = "count of each of ";
  private static final String IDS_TO = "pseudonym to one of ";

  private final ObjectNode properties = object();

  private MessageSchema() {}

  /** The schema for a profile, with what components may add. */
  static String of(Profile profile) {
    var dictionary = Dictionary.of(profile);
    var schema = new MessageSchema();
    Dictionary.entries(profile, profile.message()).forEach(schema::add);
    dictionary.components().forEach(component -> component.entries().forEach(schema::add));
    schema.properties.set("uptime", text(StringShape.TIME_SPAN));
    dictionary.entries().stream()
        .filter(entry -> entry.key().startsWith(CommonField.ENVIRONMENT))
        .forEach(schema::add);
    schema.properties.set("components", components());
    schema.properties.set(CommonField.RECEIPT, text(StringShape.UUID));
    var document = object();
    document.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    document.put("title", "Usage telemetry of " + profile.product());
    if (profile.pseudonymKey().isEmpty()
        && schema.properties.at("/cluster/properties").has("nodeId")) {
      // A node has a new id after each start, which matters to everybody who counts nodes. Some
      // validators refuse keys of our own.
      document.put("$comment", "ids=process");
    }
    closed(document, schema.properties);
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
  }

  private void add(Entry entry) {
    var schema = schema(entry.type());
    if (!entry.about().isEmpty()) {
      schema.put("description", entry.about());
    }
    var dot = entry.key().indexOf('.');
    if (dot < 0) {
      properties.set(entry.key(), schema);
    } else {
      var section = entry.key().substring(0, dot);
      if (!properties.has(section)) {
        properties.set(section, closed(object(), object()));
      }
      ((ObjectNode) properties.at("/" + section + "/properties"))
          .set(entry.key().substring(dot + 1), schema);
    }
  }

  /**
   * The schema for a type in words, as people read it in the documents. These words cannot change:
   * the name of a set of fields, to which people consent, is made of them.
   */
  private static ObjectNode schema(String type) {
    if (type.startsWith(COUNT_OF_EACH)) {
      var counts = object();
      names(type, COUNT_OF_EACH).forEach(name -> counts.set(name, schema("count")));
      return closed(object(), counts);
    } else if (type.startsWith(IDS_TO)) {
      var members = type("object");
      members.set("propertyNames", text(StringShape.UUID));
      members.set("additionalProperties", oneOf(names(type, IDS_TO)));
      return members;
    } else if (type.endsWith(" and its like")) {
      return text(StringShape.TOKEN);
    } else if (type.startsWith(ONE_OF)) {
      return oneOf(names(type, ONE_OF));
    }
    return switch (type) {
      case "whole number" -> type("integer");
      case "count" -> type("integer").put("minimum", 0);
      case "true or false" -> type("boolean");
      case "version" -> text(StringShape.VERSION);
      case "pseudonym" -> text(StringShape.UUID);
      default -> throw new IllegalArgumentException(type);
    };
  }

  private static List<String> names(String type, String begin) {
    return List.of(type.substring(begin.length()).split(", ", -1));
  }

  private static ObjectNode oneOf(List<String> names) {
    var schema = object();
    names.forEach(schema.putArray("enum")::add);
    return schema;
  }

  private static ObjectNode components() {
    var schema = type("object");
    schema.put("description", "Components inside the server that have their own profile");
    schema.set("propertyNames", text(StringShape.KEY));
    schema.set("additionalProperties", text(StringShape.VERSION));
    return schema;
  }

  private static ObjectNode closed(ObjectNode schema, ObjectNode properties) {
    schema.put("type", "object");
    schema.set("properties", properties);
    schema.put("additionalProperties", false);
    return schema;
  }

  private static ObjectNode text(StringShape shape) {
    return type("string").put("pattern", "^" + shape.regex() + "$");
  }

  private static ObjectNode type(String type) {
    return object().put("type", type);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
