package dev.usagetelemetry.collector.intake;

import static java.util.Objects.requireNonNullElse;

import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the collector takes from a request, besides its body.
 *
 * @param product as the path names it; empty if it does not
 * @param isAtLogsPath whether the path ends as OpenTelemetry's exporters make it
 * @param named the product as the header names it; empty if it does not
 * @param encoding its {@code Content-Encoding}
 * @param type its {@code Content-Type}
 * @param key the same in each attempt; null if it has none
 * @param source of a CloudEvent whose attributes a relay has moved into headers
 * @param service the label of all its messages, not yet checked; empty if it has none
 */
public record Post(
    String product,
    boolean isAtLogsPath,
    String named,
    String encoding,
    String type,
    @Nullable String key,
    String source,
    String service,
    boolean asksForNotices) {

  /** In bytes, packed or not: as much as OpenTelemetry's Collector takes itself. */
  private static final int LONGEST_OTLP = 20 * 1024 * 1024;

  public static Post of(String product, boolean isAtLogsPath, MultiMap headers) {
    var key = headers.contains("ce-id") ? headers.get("ce-id") : headers.get("Idempotency-Key");
    return new Post(
        product,
        isAtLogsPath,
        word(headers, "Usage-Telemetry-Product"),
        word(headers, "Content-Encoding"),
        word(headers, "Content-Type"),
        key == null || key.isBlank() ? null : key,
        word(headers, "ce-source"),
        String.join(",", headers.getAll("Usage-Telemetry-Service")).strip(),
        NoticeReplies.areAskedFor(headers));
  }

  private static String word(MultiMap headers, String name) {
    return requireNonNullElse(headers.get(name), "").strip().toLowerCase(Locale.ROOT);
  }

  boolean isProtobuf() {
    return type.startsWith(OtlpProtobuf.TYPE);
  }

  /** The encoding in which the sender expects an answer, if the head shows that it speaks OTLP. */
  Optional<OtlpEncoding> otlp() {
    if (isProtobuf()) {
      return Optional.of(OtlpProtobuf.INSTANCE);
    }
    return isAtLogsPath ? Optional.of(OtlpJson.INSTANCE) : Optional.empty();
  }

  /** In bytes, as the body arrives. */
  int longest() {
    return otlp().isPresent() ? LONGEST_OTLP : MessageBody.LONGEST;
  }

  /** In bytes. A relay puts the messages of many servers into one request. */
  int longestUnpacked() {
    return otlp().isPresent() ? LONGEST_OTLP : JsonBody.LONGEST;
  }
}
