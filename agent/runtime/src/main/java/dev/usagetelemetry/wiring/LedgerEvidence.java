package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.ledger.Entry;
import dev.usagetelemetry.ledger.Ledger;
import dev.usagetelemetry.ledger.LedgerRecorder;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.model.ServiceLabel;
import dev.usagetelemetry.schedule.CycleListener;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.transmit.Payload;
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
            of(
                consent,
                context.settings(),
                reporter.messages().fields(),
                context.consent().optOutVariables(header)),
        Clock.systemUTC());
  }

  private static Entry.Evidence of(
      Consent consent, Settings settings, String fields, Collection<String> optOuts) {
    var granted = consent.asGranted();
    var isLabeled = granted != null && granted.allowsLabel();
    return new Entry.Evidence(
        consent.describe(),
        fields,
        granted == null ? "" : granted.endpoint().toString(),
        isLabeled ? settings.service().map(ServiceLabel::text).orElse("") : "",
        granted == null
            ? List.of()
            : Payload.headersFor(settings, granted).stream().map(HeaderField::name).toList(),
        consent.limits().endpoints().stream().map(Endpoint::toString).sorted().toList(),
        List.copyOf(optOuts));
  }
}
