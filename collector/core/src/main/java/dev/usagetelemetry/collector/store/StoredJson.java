package dev.usagetelemetry.collector.store;

import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Parses stored messages. */
final class StoredJson {

  /**
   * The ids of a cluster's members are keys. Jackson would keep each key in a table, and copy that
   * table for each message, which takes twenty times as long as parsing.
   */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
              .build());

  private StoredJson() {}

  /**
   * Parses a body.
   *
   * @throws JacksonException if the text is not a JSON object
   */
  static ObjectNode parse(String body) {
    return JSON.readValue(body, ObjectNode.class);
  }
}
