package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.ledger.Entry;
import dev.usagetelemetry.ledger.Ledger;
import dev.usagetelemetry.ledger.LedgerRecorder;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.schedule.CycleListener;
import java.io.File;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;

/**
 * Supplies the evidence of consent for an entry in the ledger (the local record of messages). It
 * lists the opt-out variables anew for each message, since a product that starts later adds its
 * own.
 */
final class LedgerEvidence implements Function<Consent, Entry.Evidence> {

  private final AgentContext context;
  private final ServerMessageSender sender;
  private final ProfileHeader header;

  private LedgerEvidence(AgentContext context, ServerMessageSender sender, ProfileHeader header) {
    this.context = context;
    this.sender = sender;
    this.header = header;
  }

  static CycleListener recorder(
      File file, AgentContext context, ServerMessageSender sender, ProfileHeader header) {
    return new LedgerRecorder(
        new Ledger(file.toPath()),
        header.id(),
        new LedgerEvidence(context, sender, header),
        Clock.systemUTC());
  }

  @Override
  public Entry.Evidence apply(Consent consent) {
    return new Entry.Evidence(
        consent.describe(),
        sender.fields(),
        consent instanceof Consent.Granted granted ? granted.endpoint().toString() : "",
        List.copyOf(context.consent().optOutVariables(header)));
  }
}
