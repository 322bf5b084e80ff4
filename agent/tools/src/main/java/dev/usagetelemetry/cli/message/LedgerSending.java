package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.ConsentState;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.schedule.CycleOutcome;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Payload;
import dev.usagetelemetry.transmit.Transmission;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the unsent messages of a ledger, for {@code ledger send}. A file next to the ledger records
 * each request, so that no message is sent twice. This machine's opt-outs and policy apply, and so
 * does the server's policy on endpoints.
 */
final class LedgerSending {

  private final Path ledger;
  private final PrintWriter err;
  private final Settings settings;
  private final ConsentState consentState;
  private final Transmission transmission;
  private int sent;
  private int failed;
  private int postponed;

  /** The failure after which no more messages are tried; null until there is one. */
  private Outcome.@Nullable Failed pause;

  LedgerSending(LedgerFiles ledger, Endpoint endpoint, ProcessValues process, PrintWriter err)
      throws BadSetting, IOException {
    this.ledger = ledger.file();
    this.err = err;
    this.transmission = new Transmission(process::variable, SwallowedErrors.discarding());
    var withEndpoint = new WithEndpoint(process, endpoint);
    this.settings = Settings.read(null, withEndpoint, Brand.read());
    var known = Profiles.builtInHeaders();
    this.consentState = new ConsentState(settings, withEndpoint, List.of(), () -> known);
  }

  /**
   * Sends the messages that are still to be sent. It stops if the endpoint is unreachable or asks
   * for a pause, because the remaining messages would fail too.
   *
   * @throws Command.Failed if this machine does not allow sending, as after an opt-out
   */
  void send(List<LedgerMessage> messages, AttemptsFile record) {
    var earlier = new SentMessages(ledger, messages, record, false);
    if (!earlier.problem().isEmpty()) {
      throw new Command.Failed(earlier.problem());
    }
    Predicate<LedgerMessage> isDue =
        kept -> kept.mayBeSent() && earlier.statusOf(kept) != DeliveryStatus.DELIVERED;
    // Send one server after the other, so that a pause splits the backlog of only one server.
    for (var ofServer : Backlog.byServer(messages)) {
      var server = UUID.randomUUID();
      var isMarkable = Backlog.markable(ofServer, isDue);
      for (var kept : ofServer.stream().filter(isDue).toList()) {
        if (pause == null) {
          Progress.show("Sending message " + (sent + failed + 1));
          send(kept, isMarkable.test(kept) ? server : null, record);
        }
        postponed += pause == null ? 0 : 1;
      }
    }
    Progress.done();
  }

  /**
   * Prints how many messages were sent, and how to go on if sending has stopped early.
   *
   * @return false if a message has failed or sending has stopped early, as when the endpoint was
   *     unreachable or asked for a pause
   */
  boolean report(PrintWriter out) {
    if (pause != null) {
      err.printf(
          "%s. Run this command again %s: it goes on with the other %s messages.%n",
          pause.failure().isThrottling()
              ? "The endpoint takes no more messages for now"
              : "The endpoint cannot take messages now (" + pause.failure() + ")",
          pause.retryAfterSeconds().isPresent()
              ? "in " + minutes(pause.retryAfterSeconds().getAsLong())
              : "later",
          postponed);
    }
    out.printf("%s sent, %s could not be sent%n", sent, failed);
    return failed == 0 && pause == null;
  }

  private static String minutes(long seconds) {
    var minutes = seconds / 60 + 1;
    return minutes == 1 ? "a minute" : minutes + " minutes";
  }

  private void send(LedgerMessage kept, @Nullable UUID server, AttemptsFile record) {
    // Pass the name of the message's set of fields, because an opt-in on this machine may cover
    // only one set.
    var consent = consentState.decideForRecorded(kept.profile(), kept.optOuts(), kept::fields);
    if (!(consent instanceof Consent.Granted granted)) {
      throw new Command.Failed("not sent, " + consent.because() + " on this machine");
    }
    try {
      var allowed = kept.allowedEndpoints();
      if (!allowed.isEmpty()
          && allowed.stream().map(Endpoint::of).noneMatch(granted.endpoint()::leadsTo)) {
        failed(kept, "the policy of its server allows only " + String.join(" or ", allowed));
        return;
      }
      var sections = kept.sections().stream().filter(granted.limits()::covers).toList();
      var message =
          MessageCheck.read(kept.messageWith(sections).toString().getBytes(UTF_8)).toString();
      var key = UUID.fromString(kept.id());
      var payload = Payload.of(settings, granted, kept.profile(), kept.time(), message, key);
      var request = server == null ? payload : payload.inBacklogOf(server);
      var begun = record.begin(kept, granted.endpoint(), sections, request);
      record.end(begun, count(kept, transmission.send(granted, request)));
    } catch (MessageCheck.NotAMessage forged) {
      failed(kept, "not a message from the agent: " + forged.getMessage());
    } catch (IllegalArgumentException forged) {
      failed(kept, "its profile or endpoint is invalid");
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Counts the outcome of a request, and returns it as a ledger stores it. */
  private CycleOutcome count(LedgerMessage kept, Outcome outcome) {
    if (!(outcome instanceof Outcome.Failed problem)) {
      sent++;
      return new CycleOutcome(CycleOutcome.Kind.SENT);
    } else if (problem.concernsAllMessages()) {
      pause = problem;
    } else {
      failed(kept, problem.failure().toString());
    }
    return new CycleOutcome(CycleOutcome.Kind.FAILED, problem.reason(), problem.mayHaveLeft());
  }

  private void failed(LedgerMessage kept, String why) {
    failed++;
    err.println(kept.id() + ": " + why);
  }
}
