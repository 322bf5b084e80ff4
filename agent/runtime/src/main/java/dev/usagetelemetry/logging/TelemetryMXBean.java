package dev.usagetelemetry.logging;

/**
 * The agent's state, which an operator can read over JMX: {@code
 * dev.usagetelemetry:type=Telemetry,product=ID}.
 */
public interface TelemetryMXBean {

  /** The product that was recognized. */
  String getProduct();

  /** Whether messages may be sent, and if not, what decided. */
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
}
