package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.Answers;
import java.time.LocalDate;
import java.time.ZoneOffset;
import tools.jackson.databind.JsonNode;

/**
 * The command {@code status}, which shows a running agent's product, consent, and the times of its
 * last and next message. Unlike {@code explain}, it reads no values from the server.
 */
@picocli.CommandLine.Command(
    name = "status",
    description =
        "Shows the state of the agent in a JVM: product, consent, the last message and the next.")
public final class StatusCommand extends AskingCommand {

  private static final String STOP_NOW = "run the command optout PID, which needs no restart";

  StatusCommand() {
    super("status");
  }

  @Override
  void printText(JsonNode answer) {
    var product = answer.at("/product").asString("");
    var disclosed = answer.path(Answers.DISCLOSED_NAME).asString("");
    line("Product", disclosed.isEmpty() ? product : disclosed + " (" + product + ")");
    line("State", describe(answer));
    answer.path(Answers.IGNORED_SETTINGS).forEach(setting -> line("Ignored", setting.asString()));
    var isOptedOut = answer.path(Answers.OPTED_OUT).asBoolean(false);
    if (!answer.has("consent")) {
      line("Consent", isOptedOut ? "opted out by the command optout" : "");
      line("Stop now", answer.has("product") && !isOptedOut ? STOP_NOW : "");
      return;
    }
    line("Consent", answer.at("/consent").asString());
    line("Opt in", answer.at("/renewal").asString(""));
    var endpoint = answer.at("/endpoint").asString();
    line("Endpoint", isOptedOut && endpoint.isEmpty() ? "none in use" : orNone(endpoint));
    line("Service", answer.at("/service").asString(""));
    var last = answer.at("/lastReport").asString();
    line("Last", last.isEmpty() ? "none yet" : last + ", " + answer.at("/lastOutcome").asString());
    line("Next", orNone(answer.at("/nextReport").asString()));
    answer.path("deprecated").forEach(use -> line("Deprecated", use.path("text").asString()));
    answer.at("/notices/lines").forEach(notice -> line("Notice", notice.asString()));
    answer.at("/notices/scope").forEach(scope -> line("Scope", scope.asString()));
    line("Advisories", answer.at("/notices/advisories").asInt(-1) == 0 ? "none known" : "");
    line("Support", support(answer.at("/notices/supportEnds").asString("")));
    if (!isOptedOut) {
      var variable = optOutVariable(answer);
      line("Opt out", "set " + variable + "=true in the server's environment, and restart it");
      line("Stop now", STOP_NOW);
    }
  }

  /**
   * Returns the product's opt-out variable. Falls back to the general one, since an agent names
   * none before its server has started.
   */
  static String optOutVariable(JsonNode answer) {
    return answer.at("/optOutVariable").asString("USAGE_TELEMETRY_OPTOUT");
  }

  private static String support(String end) {
    if (end.isEmpty()) {
      return "";
    }
    return (LocalDate.parse(end).isAfter(LocalDate.now(ZoneOffset.UTC)) ? "ends on " : "ended on ")
        + end;
  }

  private static String orNone(String value) {
    return value.isEmpty() ? "none" : value;
  }
}
