package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.AgentState;
import dev.usagetelemetry.attach.Answers;
import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * The command {@code optout}, which stops the messages of a running JVM until its restart. It
 * succeeds only if the agent confirms that.
 */
@picocli.CommandLine.Command(
    name = "optout",
    description = "Stops the messages of a running server at once, until it is restarted.")
public final class OptOutCommand extends Command {

  @Parameters(paramLabel = "PID", description = AskingCommand.PID_DESCRIPTION)
  private String pid;

  OptOutCommand() {}

  @Override
  public Integer call() throws IOException {
    if (!pid.matches("[0-9]+")) {
      throw usageError(AskingCommand.NOT_A_PID);
    }
    var jvm = new Attachment(pid);
    var answer = jvm.ask("optout");
    if (!isConfirmed(answer)) {
      // An agent before 1.5.0 does not know that question, but obeys the arguments of a second
      // copy.
      // Attach that copy only if an agent answers, since it would otherwise start one.
      answer = jvm.ask("status");
      if (!isConfirmed(answer) && isOn(answer)) {
        jvm.attach("optout=true");
        answer = jvm.ask("status");
      }
    }
    var advice =
        "set " + StatusCommand.optOutVariable(answer) + "=true in the server's environment";
    if (AskingCommand.isIn(AgentState.NO_AGENT, answer)) {
      throw new Failed("process " + pid + " does not have the agent, so there is nothing to stop");
    } else if (!isConfirmed(answer)) {
      throw new Failed(
          "the agent has not confirmed the opt-out. %s To be sure, %s, and restart it."
              .formatted(whyNot(answer), advice));
    }
    out().println("You have opted out: the server sends nothing until it is restarted.");
    out().println("To make this permanent, " + advice + ".");
    return SUCCESS;
  }

  private static boolean isConfirmed(JsonNode answer) {
    return answer.path(Answers.OPTED_OUT).asBoolean(false);
  }

  private static boolean isOn(JsonNode answer) {
    return AskingCommand.stateOf(answer)
        .filter(state -> state != AgentState.NO_AGENT && state != AgentState.OFF)
        .isPresent();
  }

  private static String whyNot(JsonNode answer) {
    if (isOn(answer)) {
      return "It is of an older release, which can confirm only once its server has started.";
    }
    var state = AskingCommand.describe(answer);
    return state.endsWith(".") ? state : state + ".";
  }
}
