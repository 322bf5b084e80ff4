package dev.usagetelemetry.collector.store;

import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class StoredJson {

  /**
   * A mapper that does not canonicalize keys. The ids of a cluster's members are JSON keys, and
   * Jackson would keep each in a symbol table and copy that table for each message, which takes
   * twenty times as long as parsing.
   */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
              .build());

  private StoredJson() {}

  /**
   * Parses the body of a stored message.
   *
   * @throws JacksonException if the text is not a JSON object
   */
  static ObjectNode parse(String body) {
    return JSON.readValue(body, ObjectNode.class);
  }
}
