package dev.usagetelemetry.logging;

import org.jspecify.annotations.Nullable;

/**
 * The agent's state, which an operator can read over JMX: {@code
 * dev.usagetelemetry:type=Telemetry,product=ID}.
 */
public interface TelemetryMXBean {

  /** The product that was recognized. */
  String getProduct();

  /**
   * Whether messages may be sent, and if not, what decided; as of the last time that the agent
   * asked.
   */
  String getConsent();

  /** Name of the set of all fields that may be sent; it changes when a field is added. */
  String getFields();

  /** Where messages are sent, empty if nowhere. */
  String getEndpoint();

  /** When the next message is due, in UTC; empty while the server is stopped. */
  String getNextReport();

  /** The time of the last outcome, in UTC; empty before the first message. */
  String getLastReport();

  /** The outcome of the last message; empty before the first. */
  String getLastOutcome();

  /** The last message as it was logged; empty before the first. */
  String getLastMessage();

  /** The notices that hold now, one in a line; empty if there are none. */
  String getNotices();

  /**
   * How many advisories affect this version, a component or a library. It is 0 only if each of them
   * was checked; null if none was found, but one of them was not checked.
   */
  @Nullable Integer getAdvisories();

  /** That of the most severe one, such as {@code critical}; empty if none is known. */
  String getSeverity();

  /** The latest release of this version's line; empty if no newer one is known. */
  String getNewerVersion();

  /** The first day without support; empty if none is known. */
  String getSupportEnds();
}
