package dev.usagetelemetry.collector.intake;

import tools.jackson.databind.JsonNode;

/**
 * Finds values that pass a JSON Schema but are in no real message. To a schema, {@code 1e999} and
 * {@code 1.0} are whole numbers, and a pattern may end before a line feed as well as after it.
 */
final class PlainValues {

  private PlainValues() {}

  static boolean isPlain(JsonNode value) {
    if (value.isObject()) {
      return value
          .propertyStream()
          .allMatch(entry -> isPlain(entry.getKey()) && isPlain(entry.getValue()));
    } else if (value.isNumber()) {
      return value.isIntegralNumber() && value.canConvertToLong();
    }
    return value.isString()
        ? isPlain(value.stringValue())
        : value.valueStream().allMatch(PlainValues::isPlain);
  }

  private static boolean isPlain(String text) {
    return text.chars().allMatch(character -> character > ' ' && character <= '~');
  }
}
