package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.settings.BadSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Starts a server with the agent, opted out and with the first message due at once. Reads that
 * message from a ledger, and then ends the server.
 */
final class TrialRun {

  private static final Duration TO_START = Duration.ofMinutes(3);

  /**
   * Enough, since the agent prints before the server does. The output may be long and is read
   * often.
   */
  private static final int FIRST_LINES = 1_000;

  private final String agent;
  private final Path folder;

  /**
   * Starts nothing yet.
   *
   * @param agent the JVM option that attaches the agent
   * @param folder for the server's output and the ledger
   */
  TrialRun(String agent, Path folder) {
    this.agent = agent;
    this.folder = folder;
  }

  /**
   * Returns the first message, as an answer with a {@code state}. If there is no message, the
   * server's output stays on disk, so that somebody can find out why.
   *
   * @throws Command.Failed when the command cannot be run, or no server has started
   */
  static JsonNode run(String agent, List<String> command) throws IOException, InterruptedException {
    var run = new TrialRun(agent, Files.createTempDirectory("usage-telemetry-preview"));
    var message = run.message(command);
    run.clear();
    return message;
  }

  /** What makes a JVM load the agent, opted out, and write a message to a ledger at once. */
  static Map<String, String> environment(String agent, Path ledger) {
    var options = System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", "");
    var environment = new HashMap<String, String>();
    environment.put("JAVA_TOOL_OPTIONS", (options + " " + OwnJar.inVariable(agent)).strip());
    environment.put("USAGE_TELEMETRY_OPTOUT", "true");
    environment.put("USAGE_TELEMETRY_FIRST_REPORT", "PT1S");
    environment.put("USAGE_TELEMETRY_LEDGER", ledger.toString());
    return environment;
  }

  private JsonNode message(List<String> command) throws IOException, InterruptedException {
    var process = start(command);
    try {
      Progress.show("Waiting for the server to start");
      process.letRunUntil(() -> hasMessage() || isRefused(), TO_START);
      Progress.done();
      if (hasMessage()) {
        return answer(process.jvms());
      } else if (isRefused()) {
        throw failed("the agent stays off in the process that the command started", "");
      } else if (!process.isAlive()) {
        throw failed("the command ended before a server started", "");
      }
      throw failed(
          "no server that matches a profile started in " + TO_START.toMinutes() + " minutes",
          whyUnseen(process.jvms()));
    } finally {
      process.end();
    }
  }

  private StartedCommand start(List<String> command) throws IOException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(output().toFile());
    builder.environment().putAll(environment(agent, ledger()));
    try {
      return StartedCommand.of(builder);
    } catch (Command.Failed notFound) {
      clear();
      throw notFound;
    }
  }

  /** The agent creates the file a moment before it writes the first line, in one piece. */
  private boolean hasMessage() {
    return ledger().toFile().length() > 0;
  }

  /**
   * Whether the agent cannot use a profile or a setting. It then never sees a server, so there is
   * nothing to wait for. Other reasons do not count: another JVM of the command may run without the
   * agent because of, say, an old Java.
   */
  private boolean isRefused() {
    try (var lines = Files.lines(output(), ISO_8859_1)) {
      return lines.limit(FIRST_LINES).anyMatch(BadSetting::isPrintedLine);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private JsonNode answer(List<String> jvms) throws IOException {
    var entry = JsonMapper.shared().readTree(Files.readAllLines(ledger()).get(0));
    var none = JsonNodeFactory.instance.objectNode();
    var answer = JsonNodeFactory.instance.objectNode();
    answer.put("state", AgentState.STARTED.token());
    answer.set("message", entry.at("/message"));
    answer.set("leftOut", entry.has("leftOut") ? entry.get("leftOut") : none);
    // Only the server itself can tell why a field has no value.
    answer.set(
        "absent",
        answers(jvms, "preview").stream()
            .filter(each -> each.has("absent"))
            .findFirst()
            .map(each -> each.get("absent"))
            .orElse(none));
    return answer;
  }

  /** Asks each JVM of the command. None has to answer: what it would say only explains more. */
  private static List<JsonNode> answers(List<String> jvms, String question) {
    var answers = new ArrayList<JsonNode>();
    for (var jvm : jvms) {
      try {
        answers.add(new Attachment(jvm).ask(question));
      } catch (IOException | Command.Failed notToBeAsked) {
        // Another one may answer.
      }
    }
    return answers;
  }

  /** Lines on the state of each hook, to append to an error message. */
  private static String whyUnseen(List<String> jvms) {
    var answers = answers(jvms, "explain");
    for (var answer : answers) {
      if (answer.has("hooks")) {
        var lines = new StringBuilder("\nHooks of " + answer.at("/profile").asString());
        for (var hook : answer.at("/hooks").properties()) {
          lines.append("\n  %s: %s".formatted(hook.getKey(), hook.getValue().asString()));
        }
        return lines.toString();
      }
    }
    return answers.stream().anyMatch(each -> AskingCommand.isIn(AgentState.DORMANT, each))
        ? "\nNone of the hooked classes was loaded: check the names in \"capture\", or run \"check\""
        : "";
  }

  /** Includes the agent's own message, such as a profile or a setting that it could not use. */
  private Command.Failed failed(String what, String why) throws IOException {
    try (var lines = Files.lines(output(), ISO_8859_1)) {
      // The server may print other bytes, which are no UTF-8, before this line.
      var said =
          lines
              .filter(line -> line.startsWith("Usage telemetry"))
              .findFirst()
              .map(line -> new String(line.getBytes(ISO_8859_1), UTF_8));
      return new Command.Failed(
          what + "; the output is in " + output() + said.map(line -> "\n" + line).orElse("") + why);
    }
  }

  private void clear() throws IOException {
    try (var files = Files.list(folder)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(folder);
  }

  private Path ledger() {
    return folder.resolve("ledger.json");
  }

  private Path output() {
    return folder.resolve("output.txt");
  }
}
