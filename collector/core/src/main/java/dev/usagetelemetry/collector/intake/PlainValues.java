package dev.usagetelemetry.collector.intake;

import tools.jackson.databind.JsonNode;

/**
 * Refuses values that pass a JSON Schema but are in no real message. To a schema, {@code 1e999} and
 * {@code 1.0} are whole numbers, and a pattern may end before a line feed as well as after it.
 */
final class PlainValues {

  private PlainValues() {}

  static void require(JsonNode value) throws RefusedRequest {
    if (value.isNumber() && !(value.isIntegralNumber() && value.canConvertToLong())) {
      throw new RefusedRequest(400, "a number is not a 64-bit integer");
    } else if (value.isString()
        && value.stringValue().chars().anyMatch(character -> character <= ' ' || character > '~')) {
      throw new RefusedRequest(400, "a string has whitespace, control or non-ASCII characters");
    }
    for (var below : value) {
      require(below);
    }
  }
}
