package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.attach.Answers;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.logging.LogRoute;
import dev.usagetelemetry.logging.Reach;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.settings.BadSetting;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Implements {@code preview -- COMMAND}. It starts the server with an opted-out agent, reads the
 * first message from a temporary ledger, and stops the server. If no message arrives there, it
 * attaches to the JVM and asks for one.
 */
final class TrialRun {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  /** How long we wait for a message before we say, or check again, what we are waiting for. */
  private static final Duration SILENT_PERIOD = Duration.ofSeconds(10);

  /**
   * How long a script may take to start the awaited product after another, such as its database.
   */
  private static final Duration NEXT_JVM_TIMEOUT = Duration.ofSeconds(10);

  /** How long the agent may take to write a message that it has already read into the ledger. */
  private static final Duration LEDGER_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Only this many lines at the start of the output are searched for an error of the agent. The
   * agent prints before the server does, and the whole output may be too long to read at each poll.
   */
  private static final int MAX_SEARCHED_LINES = 1_000;

  private final Trial trial;
  private final TrialSettings settings;
  private final TrialProfiles profiles;
  private final TrialGoal goal;
  private final Path folder;
  private final Set<String> explanations = new HashSet<>();
  private long lastUndecidedNanos = System.nanoTime();
  private long lastExplainedNanos = System.nanoTime();

  private TrialRun(Trial trial, String agent, TrialProfiles profiles, Path folder) {
    this.profiles = profiles;
    this.goal = profiles.goal();
    this.trial = trial;
    this.settings = new TrialSettings(agent, folder.resolve("ledger.json"));
    this.folder = folder;
  }

  /**
   * Runs the server, and returns its first message in the JSON form of {@code preview PID}. On
   * failure, the server's output is kept on disk.
   *
   * @param agent the JVM option that attaches the agent
   * @param files the profiles to use; if there are none, the command's own settings decide
   */
  static JsonNode run(Trial trial, String agent, List<File> files)
      throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("usage-telemetry-preview");
    var profiles = new TrialProfiles(trial, agent, folder, files);
    var run = new TrialRun(trial, profiles.agentOption(), profiles, folder);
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
      var result = result(process, search);
      noteMissedLog(search);
      return result;
    } finally {
      process.end();
    }
  }

  /** Warns if the server would send nothing without a console. */
  private void noteMissedLog(ServerSearch search) {
    search.answers(Answers.MISSED_LOG).stream()
        .filter(answer -> answer.has(Answers.MISSED_LOG) && goal.accepts(answer))
        .findFirst()
        .map(answer ->
            answer.get(Answers.MISSED_LOG).asString().equals(Reach.LOGGER_OFF.name())
                ? "set the logger " + LogRoute.LOGGER + " to INFO in the server's log."
                : "no log was found that shows it. A server that has one needs the profile's key \"log\".")
        .ifPresent(why -> trial.say("Only standard error has shown the disclosure: " + why));
  }

  private StartedCommand start() throws IOException {
    var builder = new ProcessBuilder(trial.command().words()).redirectErrorStream(true);
    builder.redirectOutput(output().toFile());
    builder.environment().putAll(settings.variables());
    builder.environment().putAll(profiles.variables());
    try {
      return trial.start(builder);
    } catch (Command.Failed notFound) {
      clear();
      throw notFound;
    }
  }

  private boolean isDecided(ServerSearch search) {
    search.poll();
    if (awaitedEntry().isPresent()
        || isRefused()
        || search.startedServers().stream().anyMatch(goal::accepts)
        || search.isExhausted()
        || haveAllReportedOthers(search)) {
      return true;
    }
    if (System.nanoTime() - lastExplainedNanos >= SILENT_PERIOD.toNanos()) {
      var explanation = goal.describeWait(search.answers("status"));
      if (explanations.add(explanation)) {
        trial.say(explanation);
      }
      lastExplainedNanos = System.nanoTime();
    }
    return false;
  }

  private Optional<JsonNode> awaitedEntry() {
    return settings.entries().stream().filter(goal::accepts).findFirst();
  }

  /** Returns the profile ids of the servers that report, other than the awaited product. */
  private List<String> others(ServerSearch search) {
    return Stream.concat(settings.entries().stream(), search.startedServers().stream())
        .filter(each -> !goal.accepts(each))
        .map(TrialGoal::subjectOf)
        .distinct()
        .toList();
  }

  /** Returns whether each JVM reports another product, and the command seems to start no more. */
  private boolean haveAllReportedOthers(ServerSearch search) {
    var reporting = Math.max(others(search).size(), search.startedServers().size());
    if (reporting == 0 || reporting < search.jvmCount()) {
      lastUndecidedNanos = System.nanoTime();
      return false;
    }
    return trial.command().isJava()
        || System.nanoTime() - lastUndecidedNanos >= NEXT_JVM_TIMEOUT.toNanos();
  }

  private JsonNode result(StartedCommand process, ServerSearch search)
      throws IOException, InterruptedException {
    if (awaitedEntry().isPresent()) {
      return answer(search);
    } else if (isRefused()) {
      throw failed("the agent stays off in the process that the command started", "");
    }
    var cause = search.cause();
    if (search.startedServers().stream().anyMatch(goal::accepts)) {
      for (var answer : search.previewsAfterGarbageCollection()) {
        if (AskingCommand.isIn(AgentState.STARTED, answer) && goal.accepts(answer)) {
          return awaitLedger(process, search) ? answer(search) : answer;
        }
      }
    }
    if (cause.isPresent()) {
      throw failed(cause.get().what(), cause.get().furtherLines(trial.command()));
    }
    throw notStarted(process, search);
  }

  private Command.Failed notStarted(StartedCommand process, ServerSearch search)
      throws IOException {
    var awaited = goal.product().map(Profile::product).orElse("a server that the agent knows");
    var why = goal.explainFailure(search.answers("explain"));
    var others = String.join(" and ", others(search));
    if (!others.isEmpty()) {
      return failed("the command reports as " + others + ", and not as " + awaited, why);
    } else if (process.isAlive()) {
      return failed(
          "waited %s minutes in vain for %s to start".formatted(START_TIMEOUT.toMinutes(), awaited),
          why);
    }
    var failure = process.describeFailure();
    // A command that has failed needs its own error mended, and no advice on unknown servers.
    var advice = failure.isEmpty() || goal.product().isPresent() ? why : "";
    return failed(
        "the command ended" + failure + " before " + awaited + " started",
        Hints.ofEarlyEnd(trial.command(), output()) + advice);
  }

  /**
   * Returns whether the first message reaches the ledger after all. The agent may have been reading
   * that message when we asked for a preview. The preview then lacks the counts of the start,
   * because each message resets the counters.
   */
  private boolean awaitLedger(StartedCommand process, ServerSearch search)
      throws InterruptedException {
    if (search.mayWriteLedger()) {
      process.letRunUntil(() -> awaitedEntry().isPresent(), LEDGER_TIMEOUT);
    }
    return awaitedEntry().isPresent();
  }

  /**
   * Returns whether the agent has printed that a profile or a setting is invalid, so that no
   * message will come. Its other errors do not count, because they may come from a helper JVM, such
   * as one with an old Java.
   */
  private boolean isRefused() {
    try (var output = readOutput()) {
      return output.lines().limit(MAX_SEARCHED_LINES).anyMatch(BadSetting::isPrintedLine);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Opens the command's output. Unlike {@code Files.lines}, this reader tolerates lines that are
   * not UTF-8.
   */
  private BufferedReader readOutput() throws IOException {
    return new BufferedReader(new FileReader(output().toFile(), UTF_8));
  }

  private JsonNode answer(ServerSearch search) {
    var entry = awaitedEntry().orElseThrow();
    var none = JsonNodeFactory.instance.objectNode();
    var answer = JsonNodeFactory.instance.objectNode();
    answer.put("state", AgentState.STARTED.token());
    answer.set("message", entry.at("/message"));
    answer.set("leftOut", entry.has("leftOut") ? entry.get("leftOut") : none);
    var later =
        search.previewsAfterGarbageCollection().stream()
            .filter(each -> each.has("absent") && goal.accepts(each))
            .findFirst();
    answer.set("absent", later.map(each -> AbsentFields.of(entry, each)).orElse(none));
    for (var key : List.of(Answers.WARNINGS, Answers.UNREAD_KEY_FILE)) {
      later.map(each -> each.get(key)).ifPresent(value -> answer.set(key, value));
    }
    if (later.isEmpty()) {
      trial.say(
          "The server could not be asked for a second message, so it is unknown which fields are"
              + " absent, and whether later messages will have all of these.");
    }
    return answer;
  }

  /**
   * Returns the exception for this failed run. It quotes the agent's first remark in the output, if
   * any, which may name an invalid profile or setting.
   */
  private Command.Failed failed(String what, String why) throws IOException {
    try (var output = readOutput()) {
      var agentLine =
          output
              .lines()
              .filter(line -> line.startsWith("Usage telemetry"))
              // Skip the agent's line that ends in a colon, which only introduces a logged message.
              .filter(line -> !line.endsWith(":"))
              .findFirst();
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
