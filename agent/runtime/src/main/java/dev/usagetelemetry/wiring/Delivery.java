package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.notice.NoticeBoard;
import dev.usagetelemetry.report.MessageAssembler;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Payload;
import dev.usagetelemetry.transmit.Transmission;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one server, and keeps the notices (advisories and support dates) that the
 * endpoint returns.
 */
final class Delivery {
  private final AgentContext context;
  private final ProfileHeader header;
  private final Settings settings;
  private @Nullable Transmission transmission;
  private @Nullable NoticeBoard notices;

  Delivery(AgentContext context, ProfileHeader header) {
    this.context = context;
    this.header = header;
    this.settings = context.settings();
  }

  Payload payload(Consent.Granted consent, Report report) {
    var message = MessageJson.compact(report.message());
    var payload =
        Payload.of(settings, consent, header.id(), Instant.now(), message)
            .labeled(settings, consent);
    return settings.asksForNotices() ? payload.askingForNotices() : payload;
  }

  /**
   * Makes one attempt to send the payload.
   *
   * @param assembler knows the exact versions against which advisories in the response are matched;
   *     if null, they are ignored
   */
  Outcome send(Consent.Granted consent, Payload payload, @Nullable MessageAssembler assembler) {
    var ready = transmission;
    if (ready == null) {
      ready = new Transmission(System::getenv, context.swallowed());
      transmission = ready;
    }
    var outcome = ready.send(consent, payload);
    if (assembler != null
        && payload.asksForNotices()
        && outcome instanceof Outcome.Delivered delivered) {
      notices().answered(delivered.notices(), assembler.version(), assembler.inside());
    }
    return outcome;
  }

  void logNotices(Predicate<LogText> log) {
    if (settings.asksForNotices() || settings.supportEnds().isPresent()) {
      notices().logChanges(log);
    }
  }

  synchronized NoticeBoard notices() {
    if (notices == null) {
      notices =
          new NoticeBoard(
              settings.product().orElse(header.product()),
              settings.supportEnds().map(LocalDate::parse).orElse(null),
              Clock.systemUTC());
    }
    return notices;
  }
}
