package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.schedule.CycleOutcome;
import dev.usagetelemetry.schedule.CycleOutcome.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One message in a ledger. A message that the agent tries to send has two lines, one before sending
 * and one with the outcome, which are combined here. The first line is kept as text, which takes a
 * fraction of the memory of its parsed form.
 *
 * @param line the line with the message; empty if the ledger has only attempts to send it
 * @param outcome empty if none is recorded
 * @param ended the time of the line with the outcome; without an outcome, that of the message
 * @param status how far the server's own attempts have brought the message
 * @param problem what the ledger's check has found at the message's lines, or empty
 */
record LedgerMessage(
    String id,
    Instant time,
    String profile,
    String line,
    String outcome,
    Instant ended,
    DeliveryStatus status,
    String problem) {

  private static final Set<Kind> STILL_TO_SEND =
      Set.of(Kind.FAILED, Kind.NO_ENDPOINT, Kind.STOPPED);

  /**
   * The stored consent of a message that a policy has redirected. In an entry without the key
   * {@code allowedEndpoints}, nothing else shows that restriction.
   */
  private static final String REDIRECTED = "to the collector of the organization's policy only";

  static LedgerMessage of(JsonNode entry, String line) {
    var time = Instant.parse(entry.path("time").asString());
    return new LedgerMessage(
        entry.path("id").asString(),
        time,
        entry.path("profile").asString(),
        entry.has("message") ? line : "",
        entry.path("outcome").asString(""),
        time,
        statusIn(entry),
        "");
  }

  /** Stands for a message that only the files of {@code ledger send} still name. */
  static LedgerMessage deleted(String id, String profile) {
    var unknown = Instant.EPOCH;
    return new LedgerMessage(id, unknown, profile, "", "", unknown, DeliveryStatus.NEVER_LEFT, "");
  }

  /**
   * Returns the status that an entry states. An entry without the key {@code delivery} has the
   * outcome of only the last request, so its message may have left if the server has tried to send
   * it.
   */
  private static DeliveryStatus statusIn(JsonNode entry) {
    var kind = CycleOutcome.kindOf(entry.path("outcome").asString("")).orElse(Kind.FAILED);
    var hadEndpoint = !entry.has("message") || !entry.path("endpoint").asString("").isEmpty();
    var wasTried = kind == Kind.FAILED || (hadEndpoint && kind != Kind.NOT_SHOWN);
    return DeliveryStatus.parse(entry.path("delivery").asString(""))
        .orElse(DeliveryStatus.of(new CycleOutcome(kind, "", wasTried)));
  }

  /**
   * Returns why a later line with the same id cannot be this message's outcome; empty if it can.
   */
  String contradiction(LedgerMessage second) {
    if (!outcome.isEmpty()) {
      return "it already had an outcome";
    } else if (second.outcome.isEmpty() || second.hasMessage()) {
      return "it was written twice";
    }
    return second.profile.equals(profile) && hasMessage() ? "" : "its lines belong to two messages";
  }

  /** Adds the outcome from a later ledger line with the same id. */
  LedgerMessage merge(LedgerMessage second) {
    return new LedgerMessage(
        id, time, profile, line, second.outcome, second.time, second.status, problem);
  }

  /** Returns a copy with this problem, unless the message has one already. */
  LedgerMessage marked(String found) {
    return problem.isEmpty()
        ? new LedgerMessage(id, time, profile, line, outcome, ended, status, found)
        : this;
  }

  private JsonNode part(String key) {
    return JsonMapper.shared().readTree(line).path(key);
  }

  private List<String> texts(String key) {
    return part(key).valueStream().map(JsonNode::stringValue).toList();
  }

  /** Returns false for a message whose line is unreadable, or was deleted by rotation. */
  boolean hasMessage() {
    return !line.isEmpty();
  }

  JsonNode message() {
    return part("message");
  }

  /** Returns the message's top-level keys, by which a policy allows its parts. */
  List<String> sections() {
    return List.copyOf(message().propertyNames());
  }

  JsonNode messageWith(List<String> sections) {
    return message().asObject().retain(sections);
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

  /** Returns the hash that names the message's set of fields; empty if the entry lacks the key. */
  String fields() {
    return part("fields").asString("");
  }

  /** Returns the names of the product's opt-out variables; empty if the entry lacks the key. */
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

  /** Returns the server's delivery with all its retries; empty if the server has begun none. */
  Optional<Attempt> attemptOfServer() {
    var endpoint = endpoint();
    var kind = CycleOutcome.kindOf(outcome).orElse(Kind.FAILED);
    if (status == DeliveryStatus.NEVER_LEFT && (endpoint.isEmpty() || kind == Kind.NOT_SHOWN)) {
      return Optional.empty();
    }
    // An entry without the key "delivery" can say "not sent" although a request has left.
    var words =
        status == DeliveryStatus.NEVER_LEFT
            ? outcome
            : outcome.replace(CycleOutcome.NOT_SENT, "no further attempt: ");
    // Only a redirected message can have a service label.
    var mayBeLabeled = !hasMessage() || consent().equals(REDIRECTED);
    return Optional.of(
        new Attempt(
            Attempt.Sender.SERVER,
            time.toString(),
            ended.toString(),
            endpoint,
            words.isEmpty() ? Attempt.NO_OUTCOME : words,
            status,
            part("service").asString(mayBeLabeled ? null : ""),
            hasMessage() ? sections() : null,
            EntryShape.texts(JsonMapper.shared().readTree(line), "headers")));
  }
}
