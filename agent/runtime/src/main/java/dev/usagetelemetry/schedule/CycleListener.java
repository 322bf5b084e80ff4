package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.report.Report;
import java.time.Duration;
import java.util.UUID;

/** Is notified of each message and its outcome, to keep a local record such as the ledger file. */
public interface CycleListener {

  /**
   * Called once before the first attempt to send a message.
   *
   * @param key the idempotency key of the message's requests
   */
  default void sending(Report report, Consent.Granted consent, UUID key) {}

  /**
   * Called when an attempt to send has failed and another is planned.
   *
   * @param reason the failure in a few words, without host or file names
   * @param delay the time until the next attempt
   */
  default void retrying(Report report, String reason, Duration delay) {}

  /**
   * Returns whether this listener has a record that the notice was logged, even before a restart.
   */
  default boolean remembers(String notice) {
    return false;
  }

  /** Called for a notice, such as a security advisory, that has been logged, now or earlier. */
  default void noticed(String notice) {}

  /**
   * Called with the final outcome of a message, sent or not.
   *
   * @param consent the decision that applied to this message
   */
  void ended(Report report, CycleOutcome ending, Consent consent);

  /** Thrown if a listener could not record a message. Its text has no path and can be logged. */
  final class NotRecorded extends RuntimeException {

    public NotRecorded(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
