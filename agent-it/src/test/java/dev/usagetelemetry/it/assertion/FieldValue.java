package dev.usagetelemetry.it.assertion;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One value of a flag or a token, or one key of a count by token.
 *
 * @param field its path in the message, such as {@code configuration.insecure}
 * @param value such as {@code true} or {@code Leader}
 */
public record FieldValue(String field, String value) {

  /** The states of the members, whose keys are pseudonyms. */
  static final String GOSSIP = "gossip";

  /** The values that a message's schema allows, without those of the machine. */
  static List<FieldValue> allowedBy(JsonNode schema) {
    var values = new ArrayList<FieldValue>();
    collect("", schema, values);
    return values.stream().filter(value -> !value.field.startsWith("environment.")).toList();
  }

  private static void collect(String field, JsonNode schema, List<FieldValue> values) {
    if (schema.path("type").asString("").equals("boolean")) {
      values.addAll(List.of(new FieldValue(field, "true"), new FieldValue(field, "false")));
    }
    for (var tokens : List.of(schema.at("/enum"), schema.at("/additionalProperties/enum"))) {
      tokens.forEach(token -> values.add(new FieldValue(field, token.asString())));
    }
    for (var property : schema.path("properties").properties()) {
      if (isToken(property.getKey())) {
        values.add(new FieldValue(field, property.getKey()));
      } else {
        collect(below(field, property.getKey()), property.getValue(), values);
      }
    }
  }

  static boolean isToken(String key) {
    return Character.isUpperCase(key.charAt(0));
  }

  static String below(String field, String key) {
    return field.isEmpty() ? key : field + "." + key;
  }

  @Override
  public String toString() {
    return field + "=" + value;
  }
}
