package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.logging.TelemetryLog;
import dev.usagetelemetry.model.LogLine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of the agent's thread. It shows the disclosure, then creates each message when it
 * is due, and in between looks for deprecated features in use. It sends nothing until the
 * disclosure has been shown.
 *
 * <p>{@link #serverStopped}, {@link #serverStarted} and {@link #requestConsentCheck} are called on
 * the server's own threads, and return at once.
 */
public final class TelemetryLoop implements Runnable {

  /** A period in which the server is either running or stopped. Compared by identity. */
  private static final class Phase {
    final boolean serving;
    final boolean last;

    /**
     * When this period of running or being stopped began, in nanoseconds of the ticker. A message
     * that is due after this time gets sent, even if late.
     */
    final long began;

    Phase(boolean serving, boolean last, long began) {
      this.serving = serving;
      this.last = last;
      this.began = began;
    }
  }

  private final Identity identity;
  private final Schedule schedule;
  private final TelemetryLog log;
  private final Ticker ticker;
  private final SwallowedErrors swallowed;
  private final MessageSender sender;
  private final List<CycleListener> listeners;

  /** Created with the first message, so that a server's start does not load its classes. */
  private @Nullable Cycle cycle;

  /** Whether the disclosure went where a person can read it. Used only by the loop's thread. */
  private boolean disclosed;

  private int loggedIgnoredSettings;

  /** When the loop last checked for deprecated features, in nanoseconds of the ticker. */
  private long lastDeprecationCheck;

  private volatile boolean isConsentCheckDue;
  private volatile Phase phase;
  private volatile @Nullable Thread runner;

  /**
   * Creates the loop for a server that started when the ticker began. That may be a minute ago,
   * since it can take that long to recognize the server.
   */
  public TelemetryLoop(
      Identity identity,
      MessageSender sender,
      Schedule schedule,
      TelemetryLog log,
      Ticker ticker,
      List<CycleListener> listeners,
      SwallowedErrors swallowed) {
    this.identity = identity;
    this.schedule = schedule;
    this.log = log;
    this.ticker = ticker;
    this.swallowed = swallowed;
    this.sender = sender;
    this.listeners = List.copyOf(listeners);
    // Time 0 is the server's start, so a message that has become due since then is still sent.
    this.phase = new Phase(true, false, 0);
  }

  /**
   * Resumes reporting because the server has started again in this JVM. The schedule still counts
   * from its first start.
   */
  public void serverStarted() {
    enter(new Phase(true, false, ticker.nanos()));
  }

  /** Suspends reporting until the next start, because the server has stopped or is stopping. */
  public void serverStopped() {
    enter(new Phase(false, false, ticker.nanos()));
  }

  /**
   * Makes the loop check consent without sending a message, so that a short-lived opt-out is
   * noticed and stored.
   */
  public void requestConsentCheck() {
    isConsentCheckDue = true;
    LockSupport.unpark(runner);
  }

  /** Returns how long it is until the next message; empty while the server is stopped. */
  public Optional<Duration> untilNext() {
    var now = phase;
    return now.serving
        ? Optional.of(Duration.ofNanos(nextDue(now, ticker.nanos()) - ticker.nanos()))
        : Optional.empty();
  }

  /** Makes {@link #run} return after the current cycle. */
  public void end() {
    enter(new Phase(false, true, ticker.nanos()));
  }

  private synchronized void enter(Phase next) {
    if (!phase.last) {
      phase = next;
    }
    LockSupport.unpark(runner);
  }

  @Override
  public void run() {
    runner = Thread.currentThread();
    tryDisclose();
    var before = phase;
    var after = before.began;
    for (Phase current = before; !current.last; current = phase) {
      Phase now = current;
      after = now == before ? after : now.began;
      before = now;
      if (waitUntil(nextDue(now, after), now)) {
        tryDisclose();
        lastDeprecationCheck = ticker.nanos();
        runCycle(now);
        after = ticker.nanos();
      }
    }
  }

  private void disclose() throws IOException {
    var heldBack = sender.consent().heldBack();
    var consent = sender.lastingConsent();
    disclosed = log.disclose(Disclosure.text(identity, sender.ids(), consent));
    if (heldBack.isPresent()) {
      log.info(heldBack.get());
    }
    if (!consent.unclearOptOuts().isEmpty()) {
      log.info(LogLine.UNCLEAR_OPT_OUT.with(String.join(", ", consent.unclearOptOuts())));
    }
  }

  private void logIgnoredSettings() {
    var ignored = sender.ignoredSettings();
    while (loggedIgnoredSettings < ignored.size() && log.info(ignored.get(loggedIgnoredSettings))) {
      loggedIgnoredSettings++;
    }
  }

  /**
   * Returns when the first message after {@code after} is due, in nanoseconds since the server's
   * start, which may be in the past; {@link Ticker#NEVER} while the server is stopped.
   */
  private long nextDue(Phase now, long after) {
    return now.serving ? schedule.nextAfter(after) : Ticker.NEVER;
  }

  /**
   * Waits until the given time, and meanwhile checks consent and deprecated features when due.
   * Returns false if the server has stopped or restarted, or the loop was ended.
   */
  private boolean waitUntil(long nanos, Phase now) {
    while (phase == now && ticker.nanos() < nanos) {
      var nextDeprecationCheck =
          now.serving && sender.mayFindDeprecated()
              ? schedule.nextDeprecationCheckAfter(lastDeprecationCheck)
              : Ticker.NEVER;
      if (isConsentCheckDue) {
        isConsentCheckDue = false;
        tryCheckConsent();
      } else if (ticker.nanos() >= nextDeprecationCheck) {
        tryLogDeprecatedFeatures();
      } else {
        ticker.parkUntil(Math.min(nanos, nextDeprecationCheck));
      }
    }
    return phase == now;
  }

  /**
   * Checks consent only to store any opt-out. A failure is not logged, since the next message
   * checks again and reports it.
   */
  private void tryCheckConsent() {
    try {
      sender.consent();
    } catch (Throwable failure) {
      swallowed.note("asking for consent", failure);
    }
  }

  /**
   * Logs the deprecated features that have come into use. This does not wait for the next message,
   * which a server that restarts every night never reaches.
   */
  private void tryLogDeprecatedFeatures() {
    try {
      for (var use : sender.newlyDeprecated()) {
        log.info(LogLine.DEPRECATED_IN_USE.with(use.describe()));
      }
    } catch (Throwable failure) {
      swallowed.note("looking for deprecated features", failure);
    }
    lastDeprecationCheck = ticker.nanos();
  }

  private void tryDisclose() {
    try {
      if (!disclosed) {
        disclose();
      }
      logIgnoredSettings();
    } catch (Throwable failure) {
      failed(failure, true);
    }
  }

  private Cycle cycle() {
    var ready = cycle;
    if (ready == null) {
      var retries = RetryPlan.within(schedule.interval());
      ready = new Cycle(sender, retries, log, ticker, listeners, swallowed);
      cycle = ready;
    }
    return ready;
  }

  private void runCycle(Phase now) {
    try {
      cycle().run(disclosed, nanos -> waitUntil(nanos, now));
    } catch (Throwable failure) {
      failed(failure, false);
    }
  }

  /**
   * Logs a failure, and the loop goes on. This includes errors: tomorrow, a missing class may be
   * there, and memory may be free again. The failure's own message may contain anything and is not
   * shown.
   *
   * <p>The loop ends only if somebody has overwritten the agent's jar.
   */
  private void failed(Throwable failure, boolean wasDisclosing) {
    swallowed.note("a cycle", failure);
    if (SwallowedErrors.isOfAnUnreadableJar(failure)) {
      // The class loader has already printed that the jar was overwritten. Only a restart of the
      // server helps.
      end();
      return;
    }
    try {
      // Choose the line inside the try block, since loading LogLine may fail for the same reason.
      var line = wasDisclosing ? LogLine.DISCLOSURE_FAILED : LogLine.REPORT_FAILED;
      log.info(line.withKindOf(failure));
    } catch (Throwable outOfMemory) {
      // Even logging failed, so stay silent until the next cycle.
    }
  }
}
