package dev.usagetelemetry.collector.intake;

import static java.util.Objects.requireNonNullElse;

import io.vertx.core.MultiMap;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What the collector takes from a request, besides its body.
 *
 * @param product as the path names it; empty if it does not
 * @param named the product as the header names it; empty if it does not
 * @param encoding its {@code Content-Encoding}
 * @param type its {@code Content-Type}
 * @param key the same in each attempt; null if it has none
 * @param source of a CloudEvent whose attributes a relay has moved into headers
 */
record Post(
    String product,
    String named,
    String encoding,
    String type,
    @Nullable String key,
    String source) {

  static Post of(String product, MultiMap headers) {
    var key = headers.contains("ce-id") ? headers.get("ce-id") : headers.get("Idempotency-Key");
    return new Post(
        product,
        word(headers, "Usage-Telemetry-Product"),
        word(headers, "Content-Encoding"),
        word(headers, "Content-Type"),
        key == null || key.isBlank() ? null : key,
        word(headers, "ce-source"));
  }

  private static String word(MultiMap headers, String name) {
    return requireNonNullElse(headers.get(name), "").strip().toLowerCase(Locale.ROOT);
  }
}
