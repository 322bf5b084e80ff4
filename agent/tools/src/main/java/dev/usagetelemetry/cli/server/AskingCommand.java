package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Asks the agent of a running JVM one question, and prints the answer. */
abstract class AskingCommand extends Command {

  private final String question;

  @Parameters(paramLabel = "PID", description = "The id of a process that has the agent.")
  private String pid;

  @Option(names = "--json", description = "Prints the answer as JSON.")
  private boolean json;

  AskingCommand(String question) {
    this.question = question;
  }

  @Override
  public final Integer call() throws IOException {
    if (!pid.chars().allMatch(Character::isDigit)) {
      throw usageError("PID must be a number");
    }
    var answer = new Attachment(pid).ask(question);
    if (json) {
      out().println(answer.toPrettyString());
    } else {
      printText(answer);
    }
    return answer.has("product") ? SUCCESS : FAILURE;
  }

  /** Prints the answer for people. It has only a state if no profile knows the server. */
  abstract void printText(JsonNode answer);

  final void line(String title, String value) {
    if (!value.isEmpty()) {
      out().printf("%-11s%s%n", title, value);
    }
  }

  /** Puts the state in an answer into words for people. */
  static String describe(JsonNode answer) {
    var state = answer.at("/state").asString();
    return switch (state) {
      case "off" -> "The agent stays off: " + answer.at("/why").asString();
      case "started" -> "The server has started.";
      case "waiting" -> "A server has started; the agent is waiting for one that ranks higher.";
      case "seen" ->
          "The agent has not seen the server start: it is still starting, or it started before the"
              + " agent was attached. Fields that need an object from the start are absent.";
      case "dormant" -> "The agent is running, but has seen no server that matches a profile.";
      case "no agent" -> "That process does not have the agent. Attach it with preview --attach.";
      default -> "The agent in that process did not answer.";
    };
  }
}
