package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.ledger.LedgerLine.Kind;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One message in a ledger. A message that the agent tries to send has two lines, one before sending
 * and one with the outcome, which are combined here.
 *
 * @param outcome empty if the JVM ended before the outcome was known
 * @param fields the hash that names the message's set of fields; empty in older ledgers
 * @param optOuts the names of the product's opt-out variables; empty in older ledgers
 * @param contradiction how the message's lines contradict each other, or empty
 */
record LedgerMessage(
    String time,
    String id,
    String profile,
    JsonNode message,
    String outcome,
    String fields,
    List<String> optOuts,
    String contradiction) {

  private static final Set<CycleOutcome.Kind> STILL_TO_SEND =
      Set.of(CycleOutcome.Kind.FAILED, CycleOutcome.Kind.NO_ENDPOINT, CycleOutcome.Kind.STOPPED);

  /**
   * Returns the messages of a ledger file in order. Lines that a power loss has truncated are
   * skipped.
   *
   * @throws Command.Failed if another line is not a valid entry
   */
  static List<LedgerMessage> in(List<LedgerLine> lines) {
    Map<String, LedgerMessage> messages = new LinkedHashMap<>();
    for (var i = 0; i < lines.size(); i++) {
      if (lines.get(i).kind() != Kind.CUT_SHORT) {
        var next = of(entry(lines.get(i), i + 1));
        messages.merge(next.id(), next, LedgerMessage::merge);
      }
    }
    messages.values().removeIf(kept -> kept.message().isMissingNode());
    return List.copyOf(messages.values());
  }

  private static JsonNode entry(LedgerLine line, int number) {
    if (line.kind() != Kind.ENTRY) {
      throw new Command.Failed("line " + number + " " + line.kind().words());
    }
    var foreign = "line " + number + " " + Kind.FOREIGN.words();
    try {
      var entry = JsonMapper.shared().readTree(line.text());
      if (!EntryShape.fits(entry)) {
        throw new Command.Failed(foreign);
      }
      return entry;
    } catch (JacksonException noJson) {
      throw new Command.Failed(foreign, noJson);
    }
  }

  private static LedgerMessage of(JsonNode entry) {
    return new LedgerMessage(
        entry.at("/time").asString(""),
        entry.at("/id").asString(""),
        entry.at("/profile").asString(""),
        entry.at("/message"),
        entry.at("/outcome").asString(""),
        entry.at("/fields").asString(""),
        entry.at("/optOuts").valueStream().map(JsonNode::stringValue).toList(),
        "");
  }

  /**
   * Adds the outcome from a later ledger line with the same id. A second outcome, a second message
   * or another profile is recorded as a contradiction.
   */
  private LedgerMessage merge(LedgerMessage second) {
    var says =
        !outcome.isEmpty()
            ? "it already had an outcome"
            : second.outcome().isEmpty() || !second.message().isMissingNode()
                ? "it was written twice"
                : !second.profile().equals(profile) || message.isMissingNode()
                    ? "its lines belong to two messages"
                    : contradiction;
    return new LedgerMessage(
        time,
        id,
        profile,
        message,
        outcome.isEmpty() ? second.outcome() : outcome,
        fields,
        optOuts,
        says);
  }

  /**
   * Returns whether {@code ledger send} may send this message, which it may only if the agent's
   * sending failed, was interrupted or had no endpoint.
   */
  boolean mayBeSent() {
    return outcome.isEmpty()
        || CycleOutcome.kindOf(outcome).filter(STILL_TO_SEND::contains).isPresent();
  }

  String outcomeInWords() {
    return outcome.isEmpty() ? "unknown: the JVM ended first" : outcome;
  }
}
