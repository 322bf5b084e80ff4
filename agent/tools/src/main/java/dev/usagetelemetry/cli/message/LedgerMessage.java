package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.schedule.CycleOutcome;
import dev.usagetelemetry.schedule.CycleOutcome.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One message in a ledger. A message that the agent tries to send has two lines, one before sending
 * and one with the outcome, which are combined here. The first line is kept as text, which takes a
 * fraction of the memory of its parsed form.
 *
 * @param line the line with the message; empty if only its outcome has been read
 * @param outcome empty if the JVM ended before the outcome was known
 * @param status how far the server's own attempts have brought the message
 * @param problem what the ledger's check has found at the message's lines, or empty
 */
record LedgerMessage(
    String id,
    Instant time,
    String profile,
    String line,
    String outcome,
    DeliveryStatus status,
    String problem) {

  private static final Set<Kind> STILL_TO_SEND =
      Set.of(Kind.FAILED, Kind.NO_ENDPOINT, Kind.STOPPED);

  /**
   * The stored consent of a message that a policy has redirected. In entries of releases up to
   * 1.6.1, nothing else shows that restriction.
   */
  private static final String REDIRECTED = "to the collector of the organization's policy only";

  static LedgerMessage of(JsonNode entry, String line) {
    return new LedgerMessage(
        entry.path("id").asString(),
        Instant.parse(entry.path("time").asString()),
        entry.path("profile").asString(),
        entry.has("message") ? line : "",
        entry.path("outcome").asString(""),
        statusIn(entry),
        "");
  }

  /**
   * Returns the status that an entry states. Releases up to 1.6.1 state none, and record only the
   * last of their attempts, so every message that they have tried to send may have left.
   */
  private static DeliveryStatus statusIn(JsonNode entry) {
    var kind = CycleOutcome.kindOf(entry.path("outcome").asString("")).orElse(Kind.FAILED);
    var hadEndpoint = !entry.has("message") || !entry.path("endpoint").asString("").isEmpty();
    var wasTried = kind == Kind.FAILED || (hadEndpoint && kind != Kind.NOT_SHOWN);
    return DeliveryStatus.parse(entry.path("delivery").asString(""))
        .orElse(DeliveryStatus.of(new CycleOutcome(kind, "", wasTried)));
  }

  /**
   * Adds the outcome from a later ledger line with the same id. A second outcome, a second message
   * or another profile is marked as a problem.
   */
  LedgerMessage merge(LedgerMessage second) {
    if (!outcome.isEmpty()) {
      return disagreeing("it already had an outcome");
    } else if (second.outcome.isEmpty() || second.hasMessage()) {
      return disagreeing("it was written twice");
    } else if (!second.profile.equals(profile) || !hasMessage()) {
      return disagreeing("its lines belong to two messages");
    }
    return new LedgerMessage(id, time, profile, line, second.outcome, second.status, problem);
  }

  private LedgerMessage disagreeing(String how) {
    return marked("the lines of message " + id + " disagree: " + how);
  }

  /** Returns a copy with this problem, unless the message has one already. */
  LedgerMessage marked(String found) {
    return problem.isEmpty()
        ? new LedgerMessage(id, time, profile, line, outcome, status, found)
        : this;
  }

  private JsonNode part(String key) {
    return JsonMapper.shared().readTree(line).path(key);
  }

  private List<String> texts(String key) {
    return part(key).valueStream().map(JsonNode::stringValue).toList();
  }

  /** Returns false for an outcome whose message was in a file that rotation has deleted. */
  boolean hasMessage() {
    return !line.isEmpty();
  }

  JsonNode message() {
    return part("message");
  }

  /** Returns the number of the entry that has the message. */
  long number() {
    return part("n").asLong(0);
  }

  /** Returns why the message was allowed to be sent or was not, in words. */
  String consent() {
    return part("consent").asString("");
  }

  /** Returns the URL to which the server was allowed to send the message, or an empty string. */
  String endpoint() {
    return part("endpoint").asString("");
  }

  /** Returns the only URLs to which the server's policy lets the message go; empty for any. */
  List<String> allowedEndpoints() {
    return consent().equals(REDIRECTED) ? List.of(endpoint()) : texts("allowedEndpoints");
  }

  /** Returns the hash that names the message's set of fields; empty in older ledgers. */
  String fields() {
    return part("fields").asString("");
  }

  /** Returns the names of the product's opt-out variables; empty in older ledgers. */
  List<String> optOuts() {
    return texts("optOuts");
  }

  /**
   * Returns whether {@code ledger send} may send this message, which it may only if the agent's
   * sending failed, was interrupted or had no endpoint.
   */
  boolean mayBeSent() {
    return outcome.isEmpty()
        || CycleOutcome.kindOf(outcome).filter(STILL_TO_SEND::contains).isPresent();
  }

  /**
   * Returns the outcome for people. Releases up to 1.6.1 wrote "not sent" even after an attempt.
   */
  String outcomeInWords() {
    if (outcome.isEmpty()) {
      return "unknown: the JVM ended first, or is still trying";
    }
    return status == DeliveryStatus.NEVER_LEFT
        ? outcome
        : outcome.replace(CycleOutcome.NOT_SENT, "no further attempt: ");
  }
}
