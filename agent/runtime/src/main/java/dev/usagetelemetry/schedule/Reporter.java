package dev.usagetelemetry.schedule;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogText;
import java.io.IOException;
import java.util.List;

/**
 * What the loop must know about a server from its start on. All that only a message needs is in
 * {@link MessageSender}, so that a start does not load it.
 */
public interface Reporter {

  /**
   * Decides whether a message may be sent now. Call it before each message, since an opt-out can
   * come at any time.
   */
  Consent consent();

  /**
   * Returns the consent decision that the startup notice to the operator describes. It ignores
   * temporary failures to read a product's own telemetry switch, and changes of the policy.
   */
  default Consent lastingConsent() {
    return consent();
  }

  /** Returns whether the policy has switched the agent off since the start. */
  default boolean isSwitchedOff() {
    return false;
  }

  default boolean isOptedOutByCommand() {
    return false;
  }

  /**
   * Returns the longest lifetime that the ids in this server's messages can have. Reads nothing
   * from the server.
   */
  Ids ids() throws IOException;

  /** Returns a log line for each setting that has no effect. */
  default List<LogText> ignoredSettings() {
    return List.of();
  }

  /**
   * Returns false if no profile in use marks a feature as deprecated, so that there is nothing to
   * poll for between messages.
   */
  default boolean mayFindDeprecated() {
    return false;
  }

  MessageSender sender();
}
