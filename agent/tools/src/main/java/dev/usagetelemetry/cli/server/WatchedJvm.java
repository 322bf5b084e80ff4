package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One JVM of a user's command over time: what can be seen of it, and what it has answered. */
final class WatchedJvm {

  /** For a JVM that will not write into our ledger. */
  private static final Duration OFTEN = Duration.ofSeconds(1);

  /** For one that should. A file may still change its settings, and only Linux shows the rest. */
  private static final Duration SELDOM = Duration.ofSeconds(10);

  /** On a busy machine, until a JVM lets others attach. */
  private static final Duration TO_START = Duration.ofSeconds(10);

  private final ProcessHandle process;
  private final String program;
  private final StartedJvm seen;
  private final long firstSeen = System.nanoTime();
  private long lastAsked = firstSeen;
  private @Nullable JsonNode status;
  private @Nullable String unreachable;

  /**
   * Begins to watch it.
   *
   * @param program its {@link ProcessFiles#program} when it was seen
   */
  WatchedJvm(ProcessHandle process, String program, StartedJvm seen) {
    this.process = process;
    this.program = program;
    this.seen = seen;
  }

  ProcessHandle process() {
    return process;
  }

  String program() {
    return program;
  }

  StartedJvm seen() {
    return seen;
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - firstSeen);
  }

  /** Asks for the state of its agent, if that is due. */
  void askIfDue() {
    var pause = seen.change() == StartedJvm.Change.NONE ? SELDOM : OFTEN;
    if (System.nanoTime() - lastAsked >= pause.toNanos()) {
      askForState();
    }
  }

  void askForState() {
    ask("status").ifPresent(answer -> status = answer);
    lastAsked = System.nanoTime();
  }

  /** Empty if it has no agent, or cannot be reached. */
  Optional<JsonNode> ask(String question) {
    if (!seen.mayHaveAgent() || unreachable != null || !process.isAlive()) {
      return Optional.empty();
    } else if (ProcessFiles.of(process).wouldEndIfAttachedTo()) {
      noteFailure("it does not handle SIGQUIT, as with -Xrs");
      return Optional.empty();
    }
    try {
      return Optional.of(new Attachment(Long.toString(process.pid())).ask(question));
    } catch (IOException | Command.Failed refused) {
      noteFailure(String.valueOf(refused.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * A JVM that is still starting may answer later. Any other is not asked again, since each attempt
   * may take ten seconds.
   */
  private void noteFailure(String why) {
    if (age().compareTo(TO_START) >= 0) {
      unreachable = why;
    }
  }

  /** Whether its last answer had this state. */
  boolean isIn(AgentState state) {
    return status != null && AskingCommand.isIn(state, status);
  }

  /**
   * Why no message of it will be seen; empty if one may.
   *
   * @param needsLedger whether an answer to a question is not enough
   */
  Optional<Cause> obstacle(boolean needsLedger) {
    var since = seen.change().since();
    if (!seen.mayHaveAgent() || isIn(AgentState.NO_AGENT)) {
      return cause(
          "runs without the agent"
              + (since.isEmpty() ? ": it ignores or lacks JAVA_TOOL_OPTIONS" : since),
          "Give the command that starts the JVM, or add -javaagent where the script sets the JVM's options.");
    } else if (status != null && isIn(AgentState.OFF)) {
      return cause("has an agent that stays off: " + status.at("/why").asString(), "");
    } else if (seen.hasLostProfiles() && isIn(AgentState.DORMANT)) {
      return cause(
          "lacks your profile, since the command removes " + StartedJvm.PROFILES,
          "Name the profile where the script attaches the agent: -javaagent:JAR=profiles=FILE");
    } else if (needsLedger && (!seen.mayWriteLedger() || isIn(AgentState.STARTED))) {
      return cause(
          "writes no message into the ledger of this run" + since,
          "Give the command that starts the JVM, as the server's user, and without the settings"
              + " ledger and first-report.");
    } else if (unreachable != null && !since.isEmpty()) {
      return cause("cannot show its message" + since, "It cannot be asked either: " + unreachable);
    }
    return Optional.empty();
  }

  private static Optional<Cause> cause(String what, String advice) {
    return Optional.of(new Cause("the command's JVM " + what, advice));
  }
}
