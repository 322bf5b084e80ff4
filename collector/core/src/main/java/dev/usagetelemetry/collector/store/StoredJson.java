package dev.usagetelemetry.collector.store;

import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

public final class StoredJson {

  /**
   * A mapper that does not canonicalize keys. The ids of a cluster's members are JSON keys, and
   * copying Jackson's symbol table of them for each message takes twenty times as long as parsing.
   */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
              .build());

  private StoredJson() {}

  public static ObjectNode parse(String body) {
    return JSON.readValue(body, ObjectNode.class);
  }
}
