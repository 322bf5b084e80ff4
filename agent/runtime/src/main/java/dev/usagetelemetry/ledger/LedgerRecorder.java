package dev.usagetelemetry.ledger;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.Entry.Evidence;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.schedule.CycleListener;
import dev.usagetelemetry.schedule.CycleListener.NotRecorded;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records every message of one server in a ledger file. A failure to record is thrown from {@link
 * #ended}, once the message's outcome is known. If the file is not a ledger, that is thrown once,
 * and nothing more is recorded. Not thread-safe.
 */
public final class LedgerRecorder implements CycleListener {

  private final Ledger ledger;
  private final String profile;
  private final Function<Consent, Evidence> evidence;
  private final Clock clock;
  private final List<String> noticed = new ArrayList<>();
  private @Nullable UUID underWay;
  private boolean hasRecordedMessage;
  private boolean hasGivenUp;

  /**
   * Creates the recorder for one server.
   *
   * @param profile the id of the server's profile
   * @param evidence describes a consent decision for the ledger
   */
  public LedgerRecorder(
      Ledger ledger, String profile, Function<Consent, Evidence> evidence, Clock clock) {
    this.ledger = ledger;
    this.profile = profile;
    this.evidence = evidence;
    this.clock = clock;
  }

  @Override
  public void sending(Report report, Consent.Granted consent, UUID key) {
    underWay = key;
    hasRecordedMessage = false;
    try {
      append(key, report, null, consent);
      hasRecordedMessage = true;
    } catch (IOException retriedLater) {
      // Ignore the failed ledger write: ended() tries again, with the message and its outcome in
      // one line.
    }
  }

  @Override
  public boolean remembers(String notice) {
    return !hasGivenUp && ledger.has(notice);
  }

  @Override
  public void noticed(String notice) {
    noticed.add(notice);
  }

  @Override
  public void ended(Report report, CycleOutcome ending, Consent consent) {
    var id = underWay;
    underWay = null;
    try {
      if (id != null && hasRecordedMessage) {
        append(new Entry(clock.instant(), id, profile, null, Map.of(), ending, null, noticed));
      } else {
        append(id == null ? UUID.randomUUID() : id, report, ending, consent);
      }
    } catch (NotALedger foreign) {
      hasGivenUp = true;
      throw new NotRecorded(why(foreign), foreign);
    } catch (IOException notWritten) {
      throw new NotRecorded(why(notWritten), notWritten);
    } finally {
      noticed.clear();
    }
  }

  private void append(UUID id, Report report, @Nullable CycleOutcome outcome, Consent consent)
      throws IOException {
    append(
        new Entry(
            clock.instant(),
            id,
            profile,
            MessageJson.compact(report.message()),
            report.leftOut(),
            outcome,
            evidence.apply(consent),
            noticed));
  }

  private void append(Entry entry) throws IOException {
    if (!hasGivenUp) {
      ledger.append(entry);
    }
  }

  /**
   * Describes a failure to write the ledger. Never uses the message of a JDK exception, since it
   * contains the path.
   */
  private static String why(IOException failure) {
    if (failure instanceof NotALedger || failure instanceof LedgerLock.Locked) {
      return String.valueOf(failure.getMessage());
    } else if (failure instanceof UnusableFile file) {
      return "the ledger ".concat(file.problem());
    } else if (failure instanceof AccessDeniedException) {
      return "this user cannot write to the ledger";
    } else if (failure instanceof NoSuchFileException) {
      return "the folder of the ledger does not exist";
    }
    return "the ledger cannot be written; its disk may be full";
  }
}
