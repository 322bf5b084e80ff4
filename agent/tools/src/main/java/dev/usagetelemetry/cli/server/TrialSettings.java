package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.cli.OwnJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings with which {@code preview} and {@code verify} make a JVM load the agent and write
 * its first message to a ledger file without the usual delay.
 *
 * @param agent the JVM option that attaches the agent
 */
record TrialSettings(String agent, Path ledger) {

  static final String TOOL_OPTIONS = "JAVA_TOOL_OPTIONS";
  static final String FIRST_REPORT = "USAGE_TELEMETRY_FIRST_REPORT";
  static final String LEDGER = "USAGE_TELEMETRY_LEDGER";

  Map<String, String> variables() {
    var inherited = System.getenv().getOrDefault(TOOL_OPTIONS, "");
    return Map.of(
        TOOL_OPTIONS, (inherited + " " + OwnJar.inVariable(agent)).strip(),
        FIRST_REPORT, "PT1S",
        LEDGER, ledger.toString());
  }

  boolean isKeptIn(Map<String, String> environment, String name) {
    return Objects.equals(variables().get(name), environment.get(name));
  }

  /**
   * Returns whether the ledger has a message. It tests the length, because the agent creates the
   * empty file first and then writes a whole line at once.
   */
  boolean hasMessage() {
    return ledger.toFile().length() > 0;
  }

  /** Returns the ledger's entries so far, without a line that is still being written. */
  List<JsonNode> entries() {
    try {
      var text = hasMessage() ? new String(Files.readAllBytes(ledger), UTF_8) : "";
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .map(JsonMapper.shared()::readTree)
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
