package dev.usagetelemetry.collector.intake;

import static java.util.Objects.requireNonNullElse;

import io.vertx.core.MultiMap;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the collector takes from the path and the headers of a POST request. A missing text is
 * empty.
 *
 * @param product the product id in the path
 * @param isAtLogsPath whether the path ends with {@code /v1/logs}, as with OpenTelemetry's
 *     exporters
 * @param named the product id in the header
 * @param encoding the {@code Content-Encoding}
 * @param type the {@code Content-Type}
 * @param key the idempotency key, or null
 * @param source the source of a CloudEvent whose attributes a relay has moved into headers
 * @param backlog the mark that {@code ledger send} gives to the messages of one server
 * @param service the unvalidated service label for all its messages
 */
public record Post(
    String product,
    boolean isAtLogsPath,
    String named,
    String encoding,
    String type,
    @Nullable String key,
    String source,
    String backlog,
    String service,
    boolean asksForNotices) {

  /**
   * The size limit for an OTLP request, compressed or not. OpenTelemetry's Collector has the same
   * limit.
   */
  private static final int MAX_OTLP_BYTES = 20 * 1024 * 1024;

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
        word(headers, "Usage-Telemetry-Backlog"),
        String.join(",", headers.getAll("Usage-Telemetry-Service")).strip(),
        NoticeReplies.areAskedFor(headers));
  }

  private static String word(MultiMap headers, String name) {
    return requireNonNullElse(headers.get(name), "").strip().toLowerCase(Locale.ROOT);
  }

  boolean isProtobuf() {
    return type.startsWith(OtlpProtobuf.TYPE);
  }

  /**
   * Returns the OTLP encoding for the reply, or empty if neither the content type nor the path
   * indicates OTLP.
   */
  Optional<OtlpEncoding> otlp() {
    if (isProtobuf()) {
      return Optional.of(OtlpProtobuf.INSTANCE);
    }
    return isAtLogsPath ? Optional.of(OtlpJson.INSTANCE) : Optional.empty();
  }

  /** Returns the size limit for this request's body as it is sent, before decompression. */
  int maxBytes() {
    return otlp().isPresent() ? MAX_OTLP_BYTES : MessageBody.MAX_BYTES;
  }

  /**
   * Returns the size limit for the decompressed body. It exceeds the limit for one message, because
   * relays send batches.
   */
  int maxDecompressedBytes() {
    return otlp().isPresent() ? MAX_OTLP_BYTES : JsonBody.MAX_BYTES;
  }
}
