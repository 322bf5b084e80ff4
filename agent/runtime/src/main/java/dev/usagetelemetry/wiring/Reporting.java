package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.notice.NoticeBoard;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.DeprecatedUse;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.report.Reporter;
import dev.usagetelemetry.report.RunningVersion;
import dev.usagetelemetry.schedule.MessageSender;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Payload;
import dev.usagetelemetry.transmit.Transmission;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Creates and sends the messages of one server. Reads the profile, and loads the classes for
 * reading and sending, only with the first message: an hour after the start, and not during it.
 */
public final class Reporting implements MessageSender {

  private final AgentContext context;
  private final Server server;
  private final ProfileHeader header;

  /** Held while the profiles are read, for which the MBean's readers must not wait. */
  private final Object creatingReporter = new Object();

  private volatile @Nullable Reporter reporter;

  /** Whether a field is marked as deprecated; true until the profiles have been read. */
  private volatile boolean mayHaveMarks = true;

  private volatile @Nullable Consent lastDecision;
  private volatile @Nullable String fields;
  private @Nullable Transmission transmission;
  private @Nullable NoticeBoard notices;

  /** For a server and the header of its profile. */
  public Reporting(AgentContext context, Server server, ProfileHeader header) {
    this.context = context;
    this.server = server;
    this.header = header;
  }

  /** The reporter for all messages; it creates one message at a time. */
  public Reporter reporter() throws IOException {
    synchronized (creatingReporter) {
      var ready = reporter;
      if (ready == null) {
        var readers = new ServerReaders(context, server);
        ready = readers.newReporter();
        mayHaveMarks = readers.haveDeprecatedFields();
        reporter = ready;
      }
      return ready;
    }
  }

  @Override
  public Consent consent() {
    var consent = context.consentFor(header);
    lastDecision = consent;
    return consent;
  }

  /**
   * What {@link #consent} has said last; null before the first time. Asks nobody, and never waits.
   */
  @Nullable Consent lastDecision() {
    return lastDecision;
  }

  @Override
  public Consent lastingConsent() {
    return context.lastingConsentFor(header);
  }

  @Override
  public Report report() throws IOException {
    return reporter().report(Reporter.Occasion.MESSAGE).alsoLeavingOut(server.missingCaptures());
  }

  @Override
  public boolean mayFindDeprecated() {
    return mayHaveMarks;
  }

  @Override
  public List<DeprecatedUse> newlyDeprecated() throws IOException {
    return lastDecision instanceof Consent.Over ? List.of() : reporter().newlyDeprecated();
  }

  /** The deprecated features that were found in use so far. */
  public List<DeprecatedUse> deprecatedInUse() {
    var ready = reporter;
    return ready == null ? List.of() : ready.deprecatedInUse();
  }

  /** Name of the set of all fields that may be sent; empty if the jar is gone. */
  String fields() {
    var name = fields;
    if (name == null) {
      name = new ProductFields(context, server.profile()).name();
      fields = name;
    }
    return name;
  }

  /** Fresh readings of the server. */
  Readings readings() throws IOException {
    return new ServerReaders(context, server).readings();
  }

  @Override
  public Payload payload(Consent.Granted consent, Report report) {
    var payload =
        Payload.of(
                context.settings(),
                consent,
                server.profile(),
                Instant.now(),
                MessageJson.compact(report.message()))
            .labeled(context.settings(), consent);
    return context.settings().asksForNotices() ? payload.askingForNotices() : payload;
  }

  @Override
  public Outcome send(Consent.Granted consent, Payload payload) {
    var ready = transmission;
    if (ready == null) {
      ready = new Transmission(System::getenv, context.swallowed());
      transmission = ready;
    }
    var outcome = ready.send(consent, payload);
    if (payload.asksForNotices() && outcome instanceof Outcome.Delivered delivered) {
      notices().answered(delivered.notices(), version(), components());
    }
    return outcome;
  }

  private List<RunningVersion> components() {
    var ready = reporter;
    return ready == null ? List.of() : ready.components();
  }

  private String version() {
    var ready = reporter;
    return ready == null ? "" : ready.version();
  }

  @Override
  public void logNotices(Predicate<LogText> log) {
    if (context.settings().asksForNotices() || context.settings().supportEnds().isPresent()) {
      notices().sayChanges(log);
    }
  }

  /** What is known about the server's version. */
  public synchronized NoticeBoard notices() {
    if (notices == null) {
      var settings = context.settings();
      notices =
          new NoticeBoard(
              settings.product().orElse(header.product()),
              settings.supportEnds().map(LocalDate::parse).orElse(null),
              Clock.systemUTC());
    }
    return notices;
  }
}
