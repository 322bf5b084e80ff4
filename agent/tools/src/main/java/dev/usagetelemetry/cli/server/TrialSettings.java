package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.OwnJar;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * What makes a JVM load the agent, and write a message to a ledger at once.
 *
 * @param agent the JVM option that attaches the agent
 */
record TrialSettings(String agent, Path ledger) {

  static final String TOOL_OPTIONS = "JAVA_TOOL_OPTIONS";
  static final String FIRST_REPORT = "USAGE_TELEMETRY_FIRST_REPORT";
  static final String LEDGER = "USAGE_TELEMETRY_LEDGER";

  /** To add to the environment of a command. */
  Map<String, String> variables() {
    var inherited = System.getenv().getOrDefault(TOOL_OPTIONS, "");
    return Map.of(
        TOOL_OPTIONS, (inherited + " " + OwnJar.inVariable(agent)).strip(),
        FIRST_REPORT, "PT1S",
        LEDGER, ledger.toString());
  }

  /** Whether one of these variables has reached a process unchanged. */
  boolean isKeptIn(Map<String, String> environment, String name) {
    return Objects.equals(variables().get(name), environment.get(name));
  }

  /** The agent creates the file a moment before it writes the first line, in one piece. */
  boolean hasMessage() {
    return ledger.toFile().length() > 0;
  }
}
