package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.AgentState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Watches the JVMs that a user's command starts under {@code preview} or {@code verify}. It detects
 * early that no message will come, and finds the reason.
 */
final class ServerSearch {

  enum Way {
    /**
     * The server's message is read only from a temporary file that its agent writes. We attach to a
     * JVM only after a failure, because Java 21 then prints a warning, which would disturb {@code
     * verify}.
     */
    LEDGER,
    LEDGER_OR_QUESTION
  }

  /**
   * A JVM counts as the server only after it has run this long. Before that, it may be a tool that
   * the script runs first.
   */
  private static final Duration MIN_SERVER_AGE = Duration.ofSeconds(5);

  /**
   * How long we wait for a background process to start a JVM, after the command itself has ended.
   */
  private static final Duration JVM_START_TIMEOUT = Duration.ofSeconds(10);

  private final StartedCommand command;
  private final TrialSettings settings;
  private final Way way;
  private final Map<ProcessHandle, WatchedJvm> jvms = new LinkedHashMap<>();
  private long lastCandidateNanos = System.nanoTime();

  ServerSearch(StartedCommand command, TrialSettings settings, Way way) {
    this.command = command;
    this.settings = settings;
    this.way = way;
  }

  /**
   * Records any new JVMs among the command's processes, and polls their agents if that is allowed.
   */
  void poll() {
    command.processes().forEach(this::inspect);
    if (!command.isInBackground() || !running().isEmpty()) {
      lastCandidateNanos = System.nanoTime();
    }
    if (way == Way.LEDGER_OR_QUESTION && !couldSend()) {
      running().forEach(WatchedJvm::askIfDue);
    }
  }

  /**
   * Inspects a process if it is new, or if it has executed another program since the last poll. A
   * script named {@code java} may do that.
   */
  private void inspect(ProcessHandle process) {
    var files = ProcessFiles.of(process);
    var program = files.program();
    var known = jvms.get(process);
    if (known != null && (program.isEmpty() || program.equals(known.program()))) {
      return;
    }
    var seen = StartedJvm.isJvm(process) ? StartedJvm.of(process, settings) : null;
    if (!program.equals(files.program())) {
      return;
    } else if (seen == null) {
      jvms.remove(process);
      return;
    }
    jvms.put(process, new WatchedJvm(process, program, seen));
    if (seen.couldSend()) {
      // Kill an agent that could send at once. A JVM that has just started may ignore SIGTERM.
      process.destroyForcibly();
    }
  }

  private List<WatchedJvm> running() {
    return jvms.values().stream()
        .filter(jvm -> command.processes().contains(jvm.process()))
        .toList();
  }

  boolean hasSeenAgent() {
    return jvms.values().stream().anyMatch(jvm -> jvm.seen().hasAgent());
  }

  private boolean couldSend() {
    return jvms.values().stream().anyMatch(jvm -> jvm.seen().couldSend());
  }

  /** Returns whether the agent in any running JVM has answered that its server has started. */
  boolean hasStartedServer() {
    return running().stream().anyMatch(jvm -> jvm.isIn(AgentState.STARTED));
  }

  /**
   * Returns why the run must be aborted: a JVM has an old agent that could really send, or the
   * user's command has exited and its background processes have had no JVM for ten seconds. Empty
   * if the run may go on.
   */
  Optional<Cause> reasonToEnd() {
    if (couldSend()) {
      return Optional.of(
          new Cause(
              "the command's JVM was killed at once: it has an earlier release of the agent, which"
                  + " could send, since the command removes or changes "
                  + Trial.OPT_OUT,
              "Give the command that starts the JVM, or let the script attach this jar."));
    }
    return System.nanoTime() - lastCandidateNanos < JVM_START_TIMEOUT.toNanos()
        ? Optional.empty()
        : lackOfJvms();
  }

  /**
   * Returns whether waiting longer for a message is pointless: the run must be aborted, or each JVM
   * that may be the server is known to deliver none.
   */
  boolean isExhausted() {
    var servers = possibleServers(running());
    return reasonToEnd().isPresent()
        || (!servers.isEmpty() && servers.stream().allMatch(this::isOutOfSight));
  }

  private boolean isOutOfSight(WatchedJvm jvm) {
    return jvm.age().compareTo(MIN_SERVER_AGE) >= 0 && jvm.obstacle(way == Way.LEDGER).isPresent();
  }

  /**
   * Returns the JVMs that may be the server. It leaves out a JVM whose agent has seen no server
   * class, such as Elasticsearch's launcher, unless a script has removed the variable that names
   * the user's profile.
   */
  private List<WatchedJvm> possibleServers(List<WatchedJvm> all) {
    return all.stream()
        .filter(jvm -> !jvm.isIn(AgentState.DORMANT) || jvm.seen().hasLostProfiles())
        .toList();
  }

  /** Sends a query to the agent in each running JVM, and returns the answers that come. */
  List<JsonNode> answers(String question) {
    return running().stream().flatMap(jvm -> jvm.ask(question).stream()).toList();
  }

  /**
   * Returns why no message has come, as far as the started JVMs show it; empty if they do not, as
   * when the profile is the cause. This attaches to the JVMs, so call it only after the run has
   * failed.
   */
  Optional<Cause> cause() {
    if (couldSend()) {
      return reasonToEnd();
    }
    running().forEach(WatchedJvm::askForState);
    return obstacle().or(this::lackOfJvms);
  }

  /**
   * Returns why the server's JVM delivers no message; empty if a JVM may still deliver one. If all
   * have ended, the last one is taken for the server, and the earlier ones for tools.
   */
  private Optional<Cause> obstacle() {
    var candidates = new ArrayList<>(running());
    if (candidates.isEmpty()) {
      jvms.values().stream().reduce((earlier, later) -> later).ifPresent(candidates::add);
    }
    var obstacles =
        possibleServers(candidates).stream().map(jvm -> jvm.obstacle(way == Way.LEDGER)).toList();
    return obstacles.isEmpty() || obstacles.stream().anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : obstacles.get(obstacles.size() - 1);
  }

  private Optional<Cause> lackOfJvms() {
    if (!command.isAlive() || !running().isEmpty()) {
      return Optional.empty();
    }
    var programs =
        command.processes().stream()
            .flatMap(process -> process.info().command().stream())
            .map(path -> path.replaceFirst(".*[/\\\\]", ""))
            .filter(program -> !program.equals("strace"))
            .distinct()
            .collect(Collectors.joining(", "));
    var what =
        command.isInBackground()
            ? "the command has ended, and has left no JVM in the background"
            : "the command runs no JVM";
    return Optional.of(new Cause(what + (programs.isEmpty() ? "" : ", only " + programs), ""));
  }
}
