package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Tracks one JVM that the user's command has started, and its agent's last reported state. */
final class WatchedJvm {

  /**
   * The poll interval for a JVM whose start script has changed our settings. It may never write our
   * ledger, so only polling shows its state.
   */
  private static final Duration FAST_POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The poll interval for a JVM that should write our ledger. We still poll it, because a
   * configuration file may override our settings.
   */
  private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(10);

  /** How long a new JVM may need on a busy machine before it allows attaching. */
  private static final Duration ATTACH_GRACE_PERIOD = Duration.ofSeconds(10);

  private final ProcessHandle process;
  private final String program;
  private final StartedJvm seen;
  private final long firstSeen = System.nanoTime();
  private long lastAsked = firstSeen;
  private @Nullable JsonNode status;
  private @Nullable String unreachable;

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

  void askIfDue() {
    var pause = seen.change() == StartedJvm.Change.NONE ? SLOW_POLL_INTERVAL : FAST_POLL_INTERVAL;
    if (System.nanoTime() - lastAsked >= pause.toNanos()) {
      askForState();
    }
  }

  void askForState() {
    ask("status").ifPresent(answer -> status = answer);
    lastAsked = System.nanoTime();
  }

  /**
   * Sends a query to the JVM's agent. The result is empty if the JVM has no agent, or cannot be
   * reached.
   */
  Optional<JsonNode> ask(String question) {
    return send(jvm -> jvm.ask(question));
  }

  /** Returns the answer to {@code preview}, without the objects that the server has released. */
  Optional<JsonNode> previewAfterGarbageCollection() {
    return send(jvm -> {
      jvm.collectGarbage();
      return jvm.ask("preview");
    });
  }

  private interface Request {
    JsonNode to(Attachment jvm) throws IOException;
  }

  private Optional<JsonNode> send(Request request) {
    if (!seen.mayHaveAgent() || unreachable != null || !process.isAlive()) {
      return Optional.empty();
    }
    try {
      return Optional.of(request.to(new Attachment(Long.toString(process.pid()))));
    } catch (IOException | Command.Failed refused) {
      noteFailure(String.valueOf(refused.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * Records that the JVM is unreachable, so that it is not queried again: each failed attempt may
   * take ten seconds. Failures in the first ten seconds after we saw the JVM are ignored.
   */
  private void noteFailure(String why) {
    if (age().compareTo(ATTACH_GRACE_PERIOD) >= 0) {
      unreachable = why;
    }
  }

  /** Returns the agent's last answer to {@code status}, if it has given one. */
  Optional<JsonNode> status() {
    return Optional.ofNullable(status);
  }

  boolean isIn(AgentState state) {
    return status != null && AskingCommand.isIn(state, status);
  }

  /**
   * Returns why we will get no telemetry message from this JVM, or empty if no reason is known.
   *
   * @param needsLedger whether the message must come through the ledger, and not by attaching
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
    } else if (needsLedger && seen.change() == StartedJvm.Change.NONE && isIn(AgentState.STARTED)) {
      // From outside, a late message looks the same as a setting in a file that we cannot see.
      return cause(
          "has started a server, but the time ran out before its first message",
          "Allow more time with --seconds. If that does not help, look for a file that sets ledger"
              + " or first-report.");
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
