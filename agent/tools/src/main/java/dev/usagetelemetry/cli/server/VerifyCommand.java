package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.cli.message.MessageSink;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command {@code verify}, which tests that an opted-out agent does not affect a server. It runs
 * the server without the agent, with it, and without it again. The third run is needed because a
 * server may print some lines only at its first start.
 */
@picocli.CommandLine.Command(
    name = "verify",
    description = "Runs a server with and without the agent, and reports the differences.")
public final class VerifyCommand extends Command {

  /**
   * The environment of the run with the agent: a message every two seconds, and an endpoint, so
   * that only the opt-out can be what prevents sending.
   */
  private static final Map<String, String> SPED_UP =
      Map.of(
          "USAGE_TELEMETRY_INTERVAL", "PT2S",
          "USAGE_TELEMETRY_ENDPOINT", "https://usage-telemetry.invalid/");

  @Parameters(
      arity = "1..*",
      paramLabel = "-- COMMAND",
      description = "A command that starts the server in the foreground.")
  private List<String> command;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "How long each of the three runs lasts. The run with the agent can take three times as"
              + " long, until a server has started. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--json", description = "Prints the report as JSON.")
  private boolean json;

  private final VerifyReport report = new VerifyReport();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (seconds < 1) {
      throw usageError("--seconds must be 1 or more");
    }
    try (var trial = Trial.of(command, err())) {
      return verify(trial);
    }
  }

  private int verify(Trial trial) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("usage-telemetry-verify");
    var time = Duration.ofSeconds(seconds);
    var strace = SystemCallLog.isStraceAvailable();
    var ledger = folder.resolve("ledger.json");
    var agent = new TrialProfiles(trial, OwnJar.option(), folder, List.of()).agentOption();
    var runs = new VerifyRuns(trial, new TrialSettings(agent, ledger), folder);
    // The first run is not under strace, which would hide the error if the program does not exist.
    Progress.show("Running without the agent");
    var first = runs.without("without", false, time);
    Progress.show("Running with the agent, opted out");
    var with = runs.with(SPED_UP, strace, time);
    // Give this last run the same tracing and duration as the run with the agent: some servers log
    // warnings when strace slows them down.
    Progress.show("Running without the agent again");
    var again = runs.without("without-again", strace, with.runTime());
    Progress.done();

    var messages = messages(ledger);
    checkNothingSent(messages);
    checkConnections(strace, with, again);
    if (first.hadAgent() || again.hadAgent()) {
      report.addSkipped(
          "a run without any agent, to compare the output and the stop with: the command or your"
              + " JAVA_TOOL_OPTIONS attaches one, so all three runs had it, opted out");
    } else {
      compare(with, first, again, printed(messages));
    }
    out().println(json ? report.json(folder) : report.text(command, folder));
    return report.hasFailures() ? FAILURE : SUCCESS;
  }

  private void compare(WatchedRun with, WatchedRun first, WatchedRun again, String printed)
      throws IOException {
    checkOutput(
        "standard output",
        "those of the agent in the server's log",
        with.out(),
        first.out() + "\n" + again.out(),
        printed);
    checkOutput(
        "standard error",
        "the disclosure and the agent's option",
        with.err(),
        first.err() + "\n" + again.err(),
        printed);
    checkShutdown(with, first, again);
  }

  private static List<JsonNode> messages(Path ledger) throws IOException {
    return Files.readAllLines(ledger).stream().map(JsonMapper.shared()::readTree).toList();
  }

  private static String printed(List<JsonNode> messages) {
    return messages.stream()
        .map(entry -> MessageSink.indented(entry.at("/message")))
        .collect(Collectors.joining("\n"));
  }

  private void checkNothingSent(List<JsonNode> messages) {
    var optedOut =
        messages.stream()
            .map(entry -> CycleOutcome.kindOf(entry.at("/outcome").asString()))
            .allMatch(Optional.of(CycleOutcome.Kind.OPTED_OUT)::equals);
    report.addCheck(
        optedOut,
        (messages.size() == 1 ? "1 message was" : messages.size() + " messages were")
            + " created, and none was sent, according to the ledger");
  }

  /**
   * Checks that the agent's threads have made no network call; skipped without strace. An address
   * that only the run with the agent has contacted also fails, because the agent's code could run
   * on a server's thread.
   */
  private void checkConnections(boolean strace, WatchedRun with, WatchedRun again)
      throws IOException {
    if (!strace) {
      report.addSkipped("connections and name lookups: strace is not available");
      return;
    }
    var calls = with.calls();
    var only = new TreeSet<>(calls.contacted());
    only.removeAll(again.calls().contacted());
    report.addCheck(
        calls.agentCalls().isEmpty() && only.isEmpty(),
        only.isEmpty()
            ? "no thread of the agent opened a connection, sent data or looked up a name ("
                + calls.all().size()
                + " such calls by the server were seen)"
            : "only with the agent, the process contacted " + String.join(", ", only));
  }

  /**
   * Adds a check to the report, which fails if only the run with the agent has printed a line that
   * is not the agent's own.
   *
   * @param expected describes the agent's lines that are allowed in this stream
   */
  private void checkOutput(
      String stream, String expected, String with, String without, String messages)
      throws IOException {
    var only = OutputComparison.onlyIn(with, without, messages, OwnJar.option());
    report.addCheck(
        only.isEmpty(),
        only.isEmpty()
            ? stream + " has no additional lines, except " + expected
            : stream + " has " + only.size() + " additional lines, the first: " + only.get(0));
  }

  private void checkShutdown(WatchedRun with, WatchedRun first, WatchedRun again) {
    var without = first.shutdownTime().compareTo(again.shutdownTime()) > 0 ? first : again;
    report.addCheck(
        with.exit() == without.exit(),
        "exit status when asked to stop: "
            + with.exit()
            + "; without the agent: "
            + without.exit());
    report.addCheck(
        with.shutdownTime().minus(without.shutdownTime()).compareTo(Duration.ofSeconds(2)) < 0,
        "time to stop: %s ms; without the agent: %s ms"
            .formatted(with.shutdownTime().toMillis(), without.shutdownTime().toMillis()));
  }
}
