package dev.usagetelemetry.logging;

import org.jspecify.annotations.Nullable;

/**
 * The agent's state, which an operator can read over JMX: {@code
 * dev.usagetelemetry:type=Telemetry,product=ID}.
 */
public interface TelemetryMXBean {

  String getProduct();

  /**
   * Returns whether messages may be sent and, if not, why, as of the agent's last check of consent.
   */
  String getConsent();

  /**
   * Returns the name (a hash) of the set of all fields that may be sent. It changes when a field is
   * added.
   */
  String getFields();

  /** Returns the URL to which messages are sent; empty while they may not be sent. */
  String getEndpoint();

  /**
   * Returns when the next message is due, in UTC; empty if none is scheduled, as while the server
   * is stopped.
   */
  String getNextReport();

  /**
   * Returns when the last message got its outcome (sent, failed or not sent), in UTC; empty before
   * the first message.
   */
  String getLastReport();

  /**
   * Returns in words whether the last message was sent and, if not, why; empty before the first.
   */
  String getLastOutcome();

  /** Returns the last message as it was logged; empty before the first. */
  String getLastMessage();

  /**
   * Returns the current notices about advisories, support and newer releases, one per line; empty
   * if there are none.
   */
  String getNotices();

  /**
   * Returns how many known advisories affect the server, its components and its libraries. If none
   * was found, the result is 0 if everything was checked, and otherwise null.
   */
  @Nullable Integer getAdvisories();

  /**
   * Returns the severity of the most severe advisory, such as {@code critical}; empty if none is
   * known.
   */
  String getSeverity();

  /**
   * Returns the latest release in this version's release line; empty if no newer release is known.
   */
  String getNewerVersion();

  /**
   * Returns the first day on which this version of the server has no support; empty if none is
   * known.
   */
  String getSupportEnds();
}
