package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.settings.BadSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Implements {@code preview -- COMMAND}. It starts the server with an opted-out agent, reads the
 * first message from a temporary ledger, and stops the server. If no message arrives there, it
 * attaches to the JVM and asks for one.
 */
final class TrialRun {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  /** How long the agent may take to write a message that it has already read into the ledger. */
  private static final Duration LEDGER_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Only this many lines at the start of the output are searched for an error of the agent. The
   * agent prints before the server does, and the whole output may be too long to read at each poll.
   */
  private static final int MAX_SEARCHED_LINES = 1_000;

  private final Trial trial;
  private final TrialSettings settings;
  private final Path folder;

  private TrialRun(Trial trial, String agent, Path folder) {
    this.trial = trial;
    this.settings = new TrialSettings(agent, folder.resolve("ledger.json"));
    this.folder = folder;
  }

  /**
   * Runs the server, and returns its first message in the JSON form of {@code preview PID}. On
   * failure, the server's output is kept on disk.
   *
   * @param agent the JVM option that attaches the agent
   */
  static JsonNode run(Trial trial, String agent) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("usage-telemetry-preview");
    var run = new TrialRun(trial, TrialProfiles.agentOption(trial, agent, folder), folder);
    var message = run.message();
    run.clear();
    return message;
  }

  private JsonNode message() throws IOException, InterruptedException {
    var process = start();
    try {
      var search = new ServerSearch(process, settings, ServerSearch.Way.LEDGER_OR_QUESTION);
      Progress.show("Waiting for the server to start");
      process.letRunUntil(() -> isDecided(search), START_TIMEOUT);
      Progress.done();
      return result(process, search);
    } finally {
      process.end();
    }
  }

  private StartedCommand start() throws IOException {
    var builder = new ProcessBuilder(trial.command().words()).redirectErrorStream(true);
    builder.redirectOutput(output().toFile());
    builder.environment().putAll(settings.variables());
    try {
      return trial.start(builder);
    } catch (Command.Failed notFound) {
      clear();
      throw notFound;
    }
  }

  private boolean isDecided(ServerSearch search) {
    search.poll();
    return settings.hasMessage()
        || isRefused()
        || search.hasStartedServer()
        || search.isExhausted();
  }

  private JsonNode result(StartedCommand process, ServerSearch search)
      throws IOException, InterruptedException {
    if (settings.hasMessage()) {
      return answer(search);
    } else if (isRefused()) {
      throw failed("the agent stays off in the process that the command started", "");
    }
    var cause = search.cause();
    if (search.hasStartedServer()) {
      for (var answer : search.answers("preview")) {
        if (AskingCommand.isIn(AgentState.STARTED, answer)) {
          return awaitLedger(process, search) ? answer(search) : answer;
        }
      }
    }
    if (cause.isPresent()) {
      throw failed(cause.get().what(), cause.get().furtherLines(trial.command()));
    } else if (!process.isAlive()) {
      throw failed(
          "the command ended" + process.describeFailure() + " before a server started",
          Hints.ofEarlyEnd(trial.command(), output()));
    }
    throw failed(
        "no server that matches a profile started in " + START_TIMEOUT.toMinutes() + " minutes",
        whyUnseen(search.answers("explain")));
  }

  /**
   * Returns whether the first message reaches the ledger after all. The agent may have been reading
   * that message when we asked for a preview. The preview then lacks the counts of the start,
   * because each message resets the counters.
   */
  private boolean awaitLedger(StartedCommand process, ServerSearch search)
      throws InterruptedException {
    if (search.mayWriteLedger()) {
      process.letRunUntil(settings::hasMessage, LEDGER_TIMEOUT);
    }
    return settings.hasMessage();
  }

  /**
   * Returns whether the agent has printed that a profile or a setting is invalid, so that no
   * message will come. Its other errors do not count, because they may come from a helper JVM, such
   * as one with an old Java.
   */
  private boolean isRefused() {
    try (var lines = Files.lines(output(), ISO_8859_1)) {
      return lines.limit(MAX_SEARCHED_LINES).anyMatch(BadSetting::isPrintedLine);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private JsonNode answer(ServerSearch search) throws IOException {
    var entry = JsonMapper.shared().readTree(Files.readAllLines(settings.ledger()).get(0));
    var none = JsonNodeFactory.instance.objectNode();
    var answer = JsonNodeFactory.instance.objectNode();
    answer.put("state", AgentState.STARTED.token());
    answer.set("message", entry.at("/message"));
    answer.set("leftOut", entry.has("leftOut") ? entry.get("leftOut") : none);
    var later = search.answers("preview").stream().filter(each -> each.has("absent")).findFirst();
    answer.set("absent", later.map(each -> AbsentFields.of(entry, each)).orElse(none));
    if (later.isEmpty()) {
      trial.say(
          "The server could not be asked for a second message, so it is unknown which fields are"
              + " absent, and whether later messages will have all of these.");
    }
    return answer;
  }

  /**
   * Returns lines for an error that say which of the profile's hooks have fired, or that no hooked
   * class was loaded; an empty string if neither is known.
   */
  private static String whyUnseen(List<JsonNode> answers) {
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

  /**
   * Returns the exception for this failed run. It quotes the agent's first remark in the output, if
   * any, which may name an invalid profile or setting.
   */
  private Command.Failed failed(String what, String why) throws IOException {
    try (var lines = Files.lines(output(), ISO_8859_1)) {
      // Decode only the agent's line as UTF-8, because the server's other output may be in any
      // encoding.
      var agentLine =
          lines
              .filter(line -> line.startsWith("Usage telemetry"))
              // Skip the agent's line that ends in a colon, which only introduces a logged message.
              .filter(line -> !line.endsWith(":"))
              .findFirst()
              .map(line -> new String(line.getBytes(ISO_8859_1), UTF_8));
      return new Command.Failed(
          what
              + "; the output is in "
              + output()
              + agentLine.map(line -> "\n" + line).orElse("")
              + why);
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

  private Path output() {
    return folder.resolve("output.txt");
  }
}
