package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.model.HeaderField;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to send a message: a server's delivery with its retries, or one request of {@code
 * ledger send}.
 *
 * @param begun the time of the start; that of the outcome if no start is recorded
 * @param time that of the outcome, or of the start if no outcome is recorded; empty if only {@code
 *     FILE.sent}, which has nothing but ids, names the message
 * @param endpoint empty if it is not recorded
 * @param service the service label in the request; empty for none, and null if it is not recorded
 * @param sections the message's top-level keys that the request had; null if they are not recorded
 * @param headers the names of the header fields that the request had beyond the fixed ones; null if
 *     they are not recorded
 */
record Attempt(
    Sender by,
    String begun,
    String time,
    String endpoint,
    String outcome,
    DeliveryStatus status,
    @Nullable String service,
    @Nullable List<String> sections,
    @Nullable List<String> headers) {

  static final String NO_OUTCOME = "unknown: no outcome is recorded";

  enum Sender {
    SERVER,
    LEDGER_SEND;

    @Override
    public String toString() {
      return this == SERVER ? "server" : "ledger send";
    }
  }

  /** Creates an attempt of which only the id in {@code FILE.sent} is left. */
  static Attempt undated(String outcome, DeliveryStatus status) {
    return new Attempt(Sender.LEDGER_SEND, "", "", "", outcome, status, "", null, null);
  }

  boolean mayHaveLeft() {
    return status != DeliveryStatus.NEVER_LEFT;
  }

  String destination() {
    return endpoint.isEmpty() ? "an endpoint that is not recorded" : endpoint;
  }

  /** Returns in words how the request differed from the recorded message; empty if it did not. */
  String content(LedgerMessage kept) {
    var parts = new ArrayList<String>();
    if (sections == null) {
      parts.add("which sections left is not recorded");
    } else if (!sections.containsAll(kept.sections())) {
      parts.add("only with the sections " + String.join(", ", sections));
    }
    if (service == null) {
      parts.add("whether a service label left is not recorded");
    } else if (!service.isEmpty()) {
      parts.add("with the service label " + service + " in " + HeaderField.SERVICE);
    }
    if (headers == null) {
      parts.add("which header fields left is not recorded");
    } else if (!headers.isEmpty()) {
      var noun = headers.size() == 1 ? "with the header field " : "with the header fields ";
      parts.add(noun + String.join(", ", headers));
    }
    return mayHaveLeft() ? String.join("; ", parts) : "";
  }

  String describe(LedgerMessage kept) {
    var content = content(kept);
    return "%s, %s to %s: %s (%s)%s"
        .formatted(
            time.isEmpty() ? "unknown day" : time,
            by,
            destination(),
            status,
            outcome,
            content.isEmpty() ? "" : "; " + content);
  }
}
