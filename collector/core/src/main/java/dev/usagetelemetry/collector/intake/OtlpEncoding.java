package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An encoding of <a href="https://opentelemetry.io/docs/specs/otlp/#otlphttp">OTLP/HTTP</a>. A
 * request is first cut into slices, which are parsed separately. As one tree, a large request would
 * take a hundred times its size in memory, and one foreign record could make all of it unreadable.
 */
sealed interface OtlpEncoding permits OtlpJson, OtlpProtobuf {

  /** The fields of OTLP's nested structure that lead from a request down to its log records. */
  enum Field {
    RESOURCE_LOGS,
    RESOURCE,
    SCOPE_LOGS,
    SCOPE,
    LOG_RECORDS
  }

  interface Visitor {
    void visit(Slice value) throws RefusedRequest;
  }

  /**
   * The parts of an OTLP log record that the collector uses.
   *
   * @param event the event name, or an empty string
   * @param body the record's body as plain JSON, with null for types of value that the agent never
   *     sends
   */
  record LogEntry(String event, Optional<String> uid, JsonNode body) {}

  /**
   * Visits each value of {@code field} in the OTLP object {@code owner}, and skips all other
   * fields.
   */
  void forEach(Slice owner, Field field, Visitor visitor) throws RefusedRequest;

  Optional<String> attributeOfResource(Slice resource, String key) throws RefusedRequest;

  String nameOfScope(Slice scope) throws RefusedRequest;

  LogEntry entry(Slice logRecord, String uidKey) throws RefusedRequest;

  /**
   * Returns OTLP's success reply, or a partial success with {@code reason} if records were
   * rejected.
   */
  Reply success(int rejected, String reason);

  /**
   * Returns an error reply with the reason in a {@code google.rpc.Status}, because a relay discards
   * a reason in any other form.
   */
  Reply failure(int status, String reason);
}
