package dev.usagetelemetry.it.endpoint;

/** Settings of the agent for a test that does not want to wait an hour. */
public final class QuickSettings {

  private QuickSettings() {}

  /** Reports two seconds after the start, then every two seconds. */
  public static String reportingTo(Receiver receiver) {
    return "first-report=PT2S,interval=PT2S,endpoint=" + receiver.url();
  }
}
