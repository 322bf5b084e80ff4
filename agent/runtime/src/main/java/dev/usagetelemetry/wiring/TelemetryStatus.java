package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.logging.MBeanRegistration;
import dev.usagetelemetry.logging.TelemetryLog;
import dev.usagetelemetry.logging.TelemetryMXBean;
import dev.usagetelemetry.notice.Exposure;
import dev.usagetelemetry.notice.Support;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.schedule.CycleListener;
import dev.usagetelemetry.schedule.CycleOutcome;
import dev.usagetelemetry.schedule.TelemetryLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of the telemetry, as JMX and the command {@code explain} show it. Monitoring tools read
 * every attribute at each scrape, so no getter reads from the server or waits for it.
 */
public final class TelemetryStatus implements TelemetryMXBean, CycleListener {

  private final Server server;
  private final Identity identity;
  private final ServerReporter reporter;
  private final TelemetryLog log;
  private final AtomicLong sentBytes = new AtomicLong();
  private volatile @Nullable TelemetryLoop loop;
  private volatile @Nullable LastMessage last;
  private @Nullable MBeanRegistration management;

  /** The last message. {@code retry} is the time of a planned attempt, or null if it has none. */
  private record LastMessage(
      Report report, CycleOutcome outcome, Instant at, @Nullable Instant retry) {}

  TelemetryStatus(Server server, Identity identity, ServerReporter reporter, TelemetryLog log) {
    this.server = server;
    this.identity = identity;
    this.reporter = reporter;
    this.log = log;
  }

  public Server server() {
    return server;
  }

  public ServerReporter reporter() {
    return reporter;
  }

  public TelemetryLog log() {
    return log;
  }

  void setLoop(TelemetryLoop loop) {
    this.loop = loop;
  }

  /**
   * Decides on consent anew, for a person who has just changed something and wants to see the
   * effect. After the command {@code optout} or {@code mode=off}, it lets the agent's thread log
   * that, and waits for an attempt to send that is under way. The MBean must not call it.
   */
  public Consent currentConsent() {
    var running = loop;
    if (running == null || !(reporter.isOptedOutByCommand() || reporter.isSwitchedOff())) {
      return reporter.consent();
    }
    running.requestConsentCheck();
    return running.consentAfterAttempt();
  }

  /**
   * Registers this object as an MBean. If the host application has not started JMX yet, it tries
   * again after each message.
   */
  void exposeOverJmx(MBeanRegistration jmx) {
    management = jmx;
    jmx.tryRegister(this, server.profile());
  }

  @Override
  public void ended(Report report, CycleOutcome ending, Consent consent) {
    if (ending.kind() == CycleOutcome.Kind.SENT) {
      sentBytes.addAndGet(MessageJson.compact(report.message()).length());
    }
    last = new LastMessage(report, ending, now(), null);
    if (management != null) {
      management.tryRegister(this, server.profile());
    }
  }

  @Override
  public void retrying(Report report, String reason, Duration delay) {
    var failed = new CycleOutcome(CycleOutcome.Kind.FAILED, reason, true);
    last = new LastMessage(report, failed, now(), now().plusSeconds(delay.toSeconds()));
  }

  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Returns the total size in bytes of the messages that the endpoint accepted, as compact JSON
   * without any envelope.
   */
  public long sentBytes() {
    return sentBytes.get();
  }

  /**
   * Returns whether the last consent check found an opt-out. False if messages are held back only
   * because a source of opt-outs is unreadable.
   */
  public boolean hasOptedOut() {
    return reporter.lastDecision() instanceof Consent.OptedOut optedOut && optedOut.isCertain();
  }

  public String optOutVariable() {
    return identity.optOutVariable();
  }

  @Override
  public String getProduct() {
    return identity.product();
  }

  @Override
  public String getConsent() {
    var decision = reporter.lastDecision();
    return decision == null ? "not decided yet" : decision.describe();
  }

  @Override
  public String getFields() {
    return reporter.messages().fields();
  }

  @Override
  public String getEndpoint() {
    return reporter.lastDecision() instanceof Consent.Granted granted
        ? granted.endpoint().toString()
        : "";
  }

  @Override
  public String getNextReport() {
    var running = loop;
    var wait = running == null ? null : running.untilNext().orElse(null);
    return wait == null ? "" : Instant.now().plus(wait).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  @Override
  public String getLastReport() {
    var past = last;
    return past == null ? "" : past.at().toString();
  }

  @Override
  public String getLastOutcome() {
    var past = last;
    if (past == null) {
      return "";
    }
    // A planned retry is dropped only when it is due, but it needs consent.
    return past.retry() != null && reporter.lastDecision() instanceof Consent.Granted
        ? past.outcome().reason() + ", tries again at " + past.retry()
        : past.outcome().toString();
  }

  @Override
  public String getLastMessage() {
    var past = last;
    return past == null ? "" : MessageJson.indented(past.report().message());
  }

  @Override
  public String getNotices() {
    var text = new StringJoiner("\n");
    for (var line : reporter.messages().notices().lines()) {
      text.add(line.body());
    }
    return text.toString();
  }

  @Override
  public @Nullable Integer getAdvisories() {
    var exposure = reporter.messages().notices().exposure();
    return exposure == Exposure.NoFinding.NOT_CHECKED
        ? null
        : Integer.valueOf(exposure.advisories().size());
  }

  @Override
  public String getSeverity() {
    var advisories = reporter.messages().notices().exposure().advisories();
    return advisories.isEmpty() ? "" : advisories.get(0).severity().word();
  }

  @Override
  public String getNewerVersion() {
    return Objects.toString(reporter.messages().notices().standing().newer(), "");
  }

  @Override
  public String getSupportEnds() {
    return reporter.messages().notices().standing().support() instanceof Support.Ends ends
        ? ends.day().toString()
        : "";
  }
}
