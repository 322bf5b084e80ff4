package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.attach.Answers;
import dev.usagetelemetry.cli.document.VendorFacts;
import dev.usagetelemetry.cli.message.MessageSink;
import tools.jackson.databind.JsonNode;

/**
 * The command {@code explain}, which shows a running agent's profile, which hooks have fired, and
 * each field's value or why it is missing.
 */
@picocli.CommandLine.Command(
    name = "explain",
    description = "Explains a JVM's message: profile, hooks, each field, consent, cost.")
public final class ExplainCommand extends AskingCommand {

  ExplainCommand() {
    super("explain");
  }

  @Override
  void printText(JsonNode answer) {
    out().println(describe(answer));
    if (!answer.has("message")) {
      return;
    }
    out()
        .printf(
            "%nProfile    %s (%s), a %s%n",
            answer.at("/profile").asString(),
            answer.at("/product").asString(),
            answer.at("/rank").asString().replace("unknown", "server that no other profile knows"));
    table("Also seen", answer.at("/others"));
    if (answer.has("consent")) {
      line("Consent", answer.at("/consent").asString());
      line("Fields", answer.at("/fields").asString());
      line("Endpoint", answer.at("/endpoint").asString());
      line("Next", answer.at("/nextReport").asString());
      line("Last", answer.at("/lastOutcome").asString());
    }
    line("Key file", answer.at("/keyFile").asString(""));
    var facts = VendorFacts.ofThisJar().values();
    line("Controller", facts.getOrDefault("controller", ""));
    line("Purpose", facts.getOrDefault("purpose", ""));
    out()
        .printf(
            "Cost       %s classes, %s ms CPU on its thread, %s bytes sent%n",
            answer.at("/classes").asInt(),
            answer.has("cpuMillis") ? answer.at("/cpuMillis").asString() : "?",
            answer.at("/sentBytes").asLong());
    table("Hooks", answer.at("/hooks"));
    out().println("\nReadings");
    MessageSink.fields(answer.at("/message")).forEach(this::row);
    rows(answer.at("/absent"), "absent: ");
    rows(answer.at("/leftOut"), "left out: ");
    table("Check these captures", answer.path(Answers.WARNINGS));
  }

  private void table(String title, JsonNode rows) {
    if (!rows.isEmpty()) {
      out().println("\n" + title);
      rows(rows, "");
      out().println();
    }
  }

  private void rows(JsonNode rows, String before) {
    rows.properties().forEach(each -> row(each.getKey(), before + each.getValue().asString()));
  }

  private void row(String key, String value) {
    out().printf("  %-50s %s%n", key, value);
  }
}
