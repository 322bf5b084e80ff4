package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.report.Report;
import java.time.Duration;

/** Is notified of each message and its outcome, to keep a record such as the ledger file. */
public interface CycleListener {

  /** Called just before a message is sent, and not for a message that will not be sent. */
  default void sending(Report report, Consent.Granted consent) {}

  /**
   * Called when an attempt to send has failed and another will follow.
   *
   * @param reason the failure in a few words, without host or file names
   * @param delay the time until the next attempt
   */
  default void retrying(Report report, String reason, Duration delay) {}

  /**
   * Returns whether this listener's record shows that the notice was logged before, even at an
   * earlier start of the server.
   */
  default boolean remembers(String notice) {
    return false;
  }

  /**
   * Called, before {@link #ended}, for a notice (such as a security advisory) that has been logged,
   * now or at an earlier start.
   */
  default void noticed(String notice) {}

  /**
   * Called with the final outcome of a message, sent or not.
   *
   * @param consent the decision that applied to this message
   */
  void ended(Report report, CycleOutcome ending, Consent consent);

  /** Thrown if a listener could not record a message. Its text has no path and can be logged. */
  final class NotRecorded extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception. In the log, {@code why} follows "not recorded:". */
    public NotRecorded(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
