package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.report.DeprecatedUse;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Payload;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes and sends the messages of one server. */
public interface MessageSender {

  /** Whether a message may be sent now. Ask before each: a server can opt out at any time. */
  Consent consent();

  /** What the answers so far mean until the restart. The disclosure tells this one. */
  default Consent lastingConsent() {
    return consent();
  }

  /** The longest that the ids in this server's messages can last. Reads nothing from the server. */
  Ids ids() throws IOException;

  /** Reads the server's {@code pseudonymKey}, and returns why it is refused, if it is. */
  default Optional<String> keyRefusal() throws IOException {
    return Optional.empty();
  }

  /** Reads the server. */
  Report report() throws Exception;

  /** Whether a setting has restricted the messages since {@link #report} was last called. */
  default boolean isLastReportTooDetailed() {
    return false;
  }

  /** A line for each setting that has come too late to have an effect. The list only grows. */
  default List<LogText> ignoredSettings() {
    return List.of();
  }

  /** False if there is nothing to look for between two messages. */
  default boolean mayFindDeprecated() {
    return false;
  }

  /** The deprecated features that have come into use. Makes no message, and resets no counter. */
  default List<DeprecatedUse> newlyDeprecated() throws Exception {
    return List.of();
  }

  /** What would be posted for a message: the log shows this, and {@link #send} sends it. */
  Payload payload(Consent.Granted consent, Report report);

  /** Makes one attempt. */
  Outcome send(Consent.Granted consent, Payload payload);

  /**
   * Logs the notices that are new. That needs no consent, and opens no connection.
   *
   * @param log tells whether a line was shown
   */
  default void logNotices(Predicate<LogText> log) {}
}
