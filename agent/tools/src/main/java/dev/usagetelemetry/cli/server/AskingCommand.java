package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.attach.Answers;
import dev.usagetelemetry.attach.DormantAnswer;
import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * The base class of {@code status} and {@code explain}, which query a running JVM's agent and print
 * the answer.
 */
abstract class AskingCommand extends Command {

  static final String PID_DESCRIPTION =
      "The id of a process that has the agent. The JDK's jcmd lists all JVMs.";
  static final String NOT_A_PID = "PID must be a number; \"jcmd -l\" lists the JVMs";

  private final String question;

  @Parameters(paramLabel = "PID", description = PID_DESCRIPTION)
  private String pid;

  @Option(names = "--json", description = "Prints the answer as JSON.")
  private boolean json;

  AskingCommand(String question) {
    this.question = question;
  }

  @Override
  public final Integer call() throws IOException {
    if (!pid.chars().allMatch(Character::isDigit)) {
      throw usageError(NOT_A_PID);
    }
    var answer = new Attachment(pid).ask(question);
    if (json) {
      out().println(answer.toPrettyString());
    } else {
      printText(answer);
    }
    return answer.has("product") ? SUCCESS : FAILURE;
  }

  /**
   * Prints the agent's answer as text. If the agent has recognized no server, the answer has a
   * state but no product.
   */
  abstract void printText(JsonNode answer);

  final void line(String title, String value) {
    if (!value.isEmpty()) {
      out().printf("%-11s%s%n", title, value);
    }
  }

  static boolean isIn(AgentState state, JsonNode answer) {
    return stateOf(answer).equals(Optional.of(state));
  }

  static Optional<AgentState> stateOf(JsonNode answer) {
    return AgentState.of(answer.at("/state").asString());
  }

  static String describe(JsonNode answer) {
    var state = stateOf(answer);
    if (state.isEmpty()) {
      return "The agent in that process did not answer.";
    }
    if (state.get() != AgentState.OFF && answer.has("why")) {
      return "The agent reads nothing now, since " + answer.at("/why").asString() + ".";
    } else if (answer.has(Answers.AWAITS_PORT)) {
      return "The agent has seen no open port, although a capture of %s has fired."
              .formatted(answer.get(Answers.AWAITS_PORT).asString())
          + " If the server is up, it may use UDP or native sockets. Then give its profile a capture with \"means\": \"started\".";
    } else if (answer.has("unfollowed")) {
      var why = "cannot follow this version of " + answer.at("/unfollowed").asString() + ".";
      return state.get() == AgentState.STARTED
          ? "The server has started. The agent " + why
          : "The agent has not seen the server start, and will not: it " + why;
    }
    return switch (state.get()) {
      case OFF -> "The agent stays off: " + answer.at("/why").asString();
      case STARTED -> "The server has started.";
      case WAITING ->
          "A server has started; the agent is waiting for one that ranks higher. If none starts,"
              + " this one reports.";
      case SEEN ->
          "The agent has not seen the server start: it is still starting, it started before the"
              + " agent was attached, or it runs in a way that its profile does not know.";
      case DORMANT ->
          "The agent is running, but has seen no server that matches a profile. "
              + (answer.has(DormantAnswer.UNKNOWN_SERVERS)
                  ? "This JVM counts without one once it has listened on a port for a minute, or has run that long with a service label."
                  : "To report another server, start it with USAGE_TELEMETRY_PRODUCT=NAME or USAGE_TELEMETRY_UNKNOWN_SERVERS=true.")
              + " A server with only UDP or native sockets needs a profile.";
      case NO_AGENT ->
          "That process does not have the agent. Attach it with preview --attach. To report, it has"
              + " to start with -javaagent, on its command line or in JAVA_TOOL_OPTIONS.";
    };
  }
}
