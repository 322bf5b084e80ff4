package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.report.Report;
import java.time.Duration;

/** Hears of each message and its outcome, to keep a record. */
public interface CycleListener {

  /** A message is about to be sent. Not called if it will not be sent. */
  default void sending(Report report, Consent.Granted consent) {}

  /**
   * An attempt has failed, and another one follows.
   *
   * @param reason in a few words without names
   * @param delay until the next attempt
   */
  default void retrying(Report report, String reason, Duration delay) {}

  /** Whether its record shows that a log has had this notice, also before this start. */
  default boolean remembers(String notice) {
    return false;
  }

  /** A notice is in a log, now or since an earlier start. The message's outcome follows. */
  default void noticed(String notice) {}

  /**
   * The outcome of a message, sent or not.
   *
   * @param consent as it was for this message
   */
  void ended(Report report, CycleOutcome ending, Consent consent);

  /** Thrown if a listener could not record a message. Its text has no path and can be logged. */
  final class NotRecorded extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** A few words that follow "not recorded:". */
    public NotRecorded(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
