package dev.usagetelemetry.collector.intake;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A message out of its envelope, not yet checked.
 *
 * @param product as the envelope names it; empty if it does not
 * @param key the same in each attempt at this message; null if the sender has none
 */
record Delivery(String product, @Nullable String key, JsonNode message) {}
