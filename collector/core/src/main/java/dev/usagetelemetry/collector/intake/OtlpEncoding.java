package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An encoding of <a href="https://opentelemetry.io/docs/specs/otlp/#otlphttp">OTLP/HTTP</a>. A
 * request is cut into slices first, and each is parsed alone: as one tree, a large request would
 * take a hundred times its size in memory, and one foreign record could make all of it unreadable.
 */
sealed interface OtlpEncoding permits OtlpJson, OtlpProtobuf {

  /** The fields that lead from a request to its records. */
  enum Field {
    RESOURCE_LOGS,
    RESOURCE,
    SCOPE_LOGS,
    SCOPE,
    LOG_RECORDS
  }

  /** Gets the values of a field. */
  interface Visitor {
    void visit(Slice value) throws RefusedRequest;
  }

  /**
   * What the collector takes from a log record.
   *
   * @param event its name; empty if it has none
   * @param body as plain JSON, with null for a kind of value that no message has
   */
  record LogEntry(String event, Optional<String> uid, JsonNode body) {}

  /** Visits each value of a field, and skips all other fields. */
  void forEach(Slice owner, Field field, Visitor visitor) throws RefusedRequest;

  Optional<String> attributeOfResource(Slice resource, String key) throws RefusedRequest;

  String nameOfScope(Slice scope) throws RefusedRequest;

  /**
   * Parses a log record.
   *
   * @param uidKey of the attribute that identifies it
   */
  LogEntry entry(Slice logRecord, String uidKey) throws RefusedRequest;

  /**
   * The answer to a request that was understood.
   *
   * @param reason of one of the rejected records; not used if there is none
   */
  Reply success(int rejected, String reason);

  /** The answer with a {@code google.rpc.Status}: a relay drops any other reason. */
  Reply failure(int status, String reason);
}
