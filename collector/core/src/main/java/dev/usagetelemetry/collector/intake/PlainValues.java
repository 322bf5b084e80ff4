package dev.usagetelemetry.collector.intake;

import tools.jackson.databind.JsonNode;

/**
 * Rejects values that pass a JSON Schema but occur in no real message: numbers that are not written
 * as a {@code long}, and text with anything but visible ASCII. To a schema, {@code 1e999} and
 * {@code 1.0} are integers, and a pattern also matches text with a trailing line feed.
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
