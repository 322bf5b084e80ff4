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

/** Watches the JVMs of a run, to know early that no message will come, and why. */
final class ServerSearch {

  /** How a message can reach us. */
  enum Way {
    /** Asks no JVM until the run has failed: a JVM of Java 21 prints lines when it is asked. */
    LEDGER,
    LEDGER_OR_QUESTION
  }

  /** A JVM that has run for a shorter time may be a tool that a script runs before the server. */
  private static final Duration OF_A_SERVER = Duration.ofSeconds(5);

  /** How long a process in the background may take to start a JVM. */
  private static final Duration TO_START_A_JVM = Duration.ofSeconds(10);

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

  /** Takes note of new JVMs. */
  void look() {
    command.processes().forEach(this::lookAt);
    if (!command.isInBackground() || !running().isEmpty()) {
      lastCandidateNanos = System.nanoTime();
    }
    if (way == Way.LEDGER_OR_QUESTION && !couldSend()) {
      running().forEach(WatchedJvm::askIfDue);
    }
  }

  /** Looks again if it runs another program by now: a script may be called java, too. */
  private void lookAt(ProcessHandle process) {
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
      // It has only just started, and may ignore a request to end.
      process.destroyForcibly();
    }
  }

  private List<WatchedJvm> running() {
    return jvms.values().stream()
        .filter(jvm -> command.processes().contains(jvm.process()))
        .toList();
  }

  /** Whether a JVM was seen that had the agent in its options. */
  boolean hasSeenAgent() {
    return jvms.values().stream().anyMatch(jvm -> jvm.seen().hasAgent());
  }

  private boolean couldSend() {
    return jvms.values().stream().anyMatch(jvm -> jvm.seen().couldSend());
  }

  /** Whether a JVM has answered that its server has started. */
  boolean hasStartedServer() {
    return running().stream().anyMatch(jvm -> jvm.isIn(AgentState.STARTED));
  }

  /** Why the run has to end, whether or not it is one with the agent; empty if it may go on. */
  Optional<Cause> reasonToEnd() {
    if (couldSend()) {
      return Optional.of(
          new Cause(
              "the command's JVM was killed at once: it has an earlier release of the agent, which"
                  + " could send, since the command removes or changes "
                  + Trial.OPT_OUT,
              "Give the command that starts the JVM, or let the script attach this jar."));
    }
    return System.nanoTime() - lastCandidateNanos < TO_START_A_JVM.toNanos()
        ? Optional.empty()
        : lackOfJvms();
  }

  /** Whether it is of no use to wait longer for a message. */
  boolean isExhausted() {
    var servers = possibleServers(running());
    return reasonToEnd().isPresent()
        || (!servers.isEmpty() && servers.stream().allMatch(this::isOutOfSight));
  }

  private boolean isOutOfSight(WatchedJvm jvm) {
    return jvm.age().compareTo(OF_A_SERVER) >= 0 && jvm.obstacle(way == Way.LEDGER).isPresent();
  }

  /** Without those whose agent has seen nothing of a server, such as Elasticsearch's launcher. */
  private List<WatchedJvm> possibleServers(List<WatchedJvm> all) {
    return all.stream()
        .filter(jvm -> !jvm.isIn(AgentState.DORMANT) || jvm.seen().hasLostProfiles())
        .toList();
  }

  /** Asks each JVM that runs. None has to answer. */
  List<JsonNode> answers(String question) {
    return running().stream().flatMap(jvm -> jvm.ask(question).stream()).toList();
  }

  /**
   * Why no message has come, if the cause lies with the command; empty if it may be the profile.
   * Asks the JVMs once more, so call it only when the run has failed.
   */
  Optional<Cause> cause() {
    if (couldSend()) {
      return reasonToEnd();
    }
    running().forEach(WatchedJvm::askForState);
    return obstacle().or(this::lackOfJvms);
  }

  /** If no JVM runs any more, the last one was the server, and earlier ones were tools. */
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
