package dev.usagetelemetry.collector.intake;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A message that was extracted from its envelope (such as OTLP) but is not validated yet.
 *
 * @param product the product id in the envelope, or an empty string
 * @param key the idempotency key, or null if the sender gave none
 */
record Delivery(String product, @Nullable String key, JsonNode message) {}
