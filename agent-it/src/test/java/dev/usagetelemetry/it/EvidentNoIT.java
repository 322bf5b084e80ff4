package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator says no to a vendor's jar with an argument of the program, or an empty endpoint. */
@Tag("full")
class EvidentNoIT {

  @TempDir Path directory;

  @AutoClose private final Receiver vendor = new Receiver();

  EvidentNoIT() throws IOException {}

  @BeforeEach
  void brand() throws IOException {
    Files.writeString(
        directory.resolve("renamed.json"),
        """
        { "id": "renamed", "product": "Renamed", "message": {},
          "capture": { "server": { "on": "exit of RenamedServer.start()", "means": "started" } } }
        """);
    AgentTool.in(directory)
        .succeed(
            "brand vendor.jar --profile renamed.json --release 1.0 --set endpoint=%s",
            vendor.url());
  }

  @ParameterizedTest
  @ValueSource(strings = {"overwrite", "clear"})
  void an_argument_opts_out_although_the_program_has_changed_its_command(String change)
      throws Exception {
    try (var server = start(new JavaCommand(directory), change, "DO_NOT_TRACK=1")) {
      server.awaitOnConsole("\"environment\"");

      assertThat(server.console())
          .contains("not sent, since you have opted out by setting the program's argument DO_NOT");
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @Test
  void an_empty_endpoint_is_named_and_its_messages_are_not_sent_later_either() throws Exception {
    var cause = "an empty endpoint in the environment";
    var ledger = directory.resolve("ledger");
    var tool = AgentTool.in(directory);
    try (var server = start(emptied().variable("USAGE_TELEMETRY_LEDGER", "ledger"), "keep")) {
      Wait.until(() -> Files.exists(ledger) && Files.readString(ledger).contains("\"outcome\""));

      assertThat(server.console())
          .contains("You have opted out by setting " + cause + ": nothing is sent.");
      assertThat(tool.succeed("status %s", server.pidOfJvm())).contains("opted out by " + cause);
      var status = Receiver.parse(tool.succeed("status --json %s", server.pidOfJvm()));
      assertThat(status.at("/consent").asString()).isEqualTo("opted out by " + cause);
      assertThat(status.at("/optedOut").asBoolean()).isTrue();
    }

    tool.succeed("ledger send ledger --endpoint %s", vendor.url());

    // Every release decides by this outcome.
    assertThat(ledger).content().contains("\"outcome\":\"not sent: opted out\"");
    assertThat(vendor.bodies()).isEmpty();
  }

  @Test
  void a_policy_redirects_the_messages_despite_an_empty_endpoint() throws Exception {
    try (var own = new Receiver()) {
      var policy =
          Files.writeString(directory.resolve("policy"), "mode=redirect\nendpoint=" + own.url());
      try (var server = start(emptied().variable("USAGE_TELEMETRY_POLICY", policy + ""), "keep")) {
        own.awaitAny();

        assertThat(server.console()).contains("your organization's own collector only");
        assertThat(vendor.bodies()).isEmpty();
      }
    }
  }

  private JavaCommand emptied() {
    return new JavaCommand(directory).variable("USAGE_TELEMETRY_ENDPOINT", "");
  }

  private JavaProcess start(JavaCommand command, String... arguments) throws Exception {
    var program =
        ClientSources.compile(Built.jdk(), ".", "short/Renamed.java", directory.resolve("classes"));
    return command
        .agent(directory.resolve("vendor.jar"), "first-report=1s")
        .main(program.toString(), "Renamed", arguments)
        .start();
  }
}
