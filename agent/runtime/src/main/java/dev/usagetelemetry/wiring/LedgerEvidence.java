package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.ledger.Entry;
import dev.usagetelemetry.ledger.Ledger;
import dev.usagetelemetry.ledger.LedgerRecorder;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.schedule.CycleListener;
import java.io.File;
import java.time.Clock;
import java.util.Collection;
import java.util.List;

/**
 * Supplies the evidence of consent for an entry in the ledger (the local record of messages). It
 * lists the opt-out variables anew for each message, since a product that starts later adds its
 * own.
 */
final class LedgerEvidence {

  private LedgerEvidence() {}

  static CycleListener recorder(
      File file, AgentContext context, ServerReporter reporter, ProfileHeader header) {
    return new LedgerRecorder(
        new Ledger(file.toPath()),
        header.id(),
        consent ->
            of(consent, reporter.messages().fields(), context.consent().optOutVariables(header)),
        Clock.systemUTC());
  }

  private static Entry.Evidence of(Consent consent, String fields, Collection<String> optOuts) {
    return new Entry.Evidence(
        consent.describe(),
        fields,
        consent instanceof Consent.Granted granted ? granted.endpoint().toString() : "",
        consent.limits().endpoints().stream().map(Endpoint::toString).sorted().toList(),
        List.copyOf(optOuts));
  }
}
