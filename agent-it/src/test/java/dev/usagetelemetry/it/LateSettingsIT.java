package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Tomcat sets a system property while it starts, as for a line of {@code
 * catalina.properties}. {@code LateSettingsTest} tries every setting.
 */
@Tag("full")
class LateSettingsIT {

  @TempDir Path directory;

  @Test
  void a_restriction_counts_in_the_disclosure_and_in_the_message() throws Exception {
    try (var receiver = new Receiver();
        var tomcat = start(receiver, "privacy=strict")) {
      var message = receiver.awaitAny();

      assertThat(message.at("/environment").propertyNames())
          .contains("coreCount")
          .doesNotContain("totalMemory", "totalDiskSpace");
      assertThat(tomcat.err()).contains("collects anonymous usage data").doesNotContain("effect");
    }
  }

  @Test
  void another_setting_is_named_once_in_the_log_and_in_status() throws Exception {
    var line = "setting company in the system properties has no effect";
    try (var receiver = new Receiver();
        var tomcat = start(receiver, "company=PLANTED Ltd")) {
      Wait.until("two messages", () -> receiver.bodies().size() >= 2);

      assertThat(tomcat.err()).containsOnlyOnce(line).doesNotContain("PLANTED Ltd");
      assertThat(AgentTool.in(directory).succeed("status %s", tomcat.pidOfJvm()))
          .containsOnlyOnce("Ignored    " + line);
    }
  }

  @Test
  void nothing_is_sent_to_an_endpoint_that_was_to_be_replaced_or_to_the_late_one()
      throws Exception {
    try (var replaced = new Receiver();
        var late = new Receiver();
        var tomcat = start(replaced, "endpoint=" + late.url())) {
      Wait.until("two cycles", () -> Files.readAllLines(tomcat.ledger()).size() >= 2);

      assertThat(replaced.bodies()).isEmpty();
      assertThat(late.bodies()).isEmpty();
      assertThat(tomcat.err())
          .contains("Nothing is sent, since the setting endpoint in the system properties could")
          .containsOnlyOnce("Use the environment variable USAGE_TELEMETRY_ENDPOINT instead");
    }
  }

  @Test
  void status_names_a_setting_that_came_too_late_to_wake_the_agent() throws Exception {
    var program =
        Files.writeString(
            directory.resolve("Unknown.java"),
            """
            class Unknown {
              public static void main(String[] arguments) throws Exception {
                System.setProperty("usage.telemetry.unknown-servers", "true");
                System.out.println("started");
                Thread.sleep(600_000);
              }
            }
            """);
    var command =
        new JavaCommand(directory).program(Built.jdk().resolve("bin/java"), program.toString());
    try (var process = command.agent("").start()) {
      process.awaitOnConsole("started");

      assertThat(AgentTool.in(directory).run("status", process.pidOfJvm()).out())
          .contains("USAGE_TELEMETRY_PRODUCT=NAME or USAGE_TELEMETRY_UNKNOWN_SERVERS=true")
          .contains("Ignored    setting unknown-servers in the system properties has no effect");
      assertThat(process.err()).doesNotContain("Usage telemetry");
    }
  }

  @Test
  void the_log_and_status_name_a_misspelled_variable_that_changes_nothing() throws Exception {
    var server = new EmbeddedServer(directory);
    var line = "USAGE_TELEMETRY_PRIVCY is not a setting. Did you mean USAGE_TELEMETRY_PRIVACY?";
    try (var receiver = new Receiver();
        var process =
            server.start(server.command(receiver).variable("USAGE_TELEMETRY_PRIVCY", "strict"))) {
      assertThat(receiver.awaitNext(any -> true).at("/environment").has("totalMemory")).isTrue();
      assertThat(process.console()).containsOnlyOnce(line);
      assertThat(AgentTool.in(directory).run("status", process.pidOfJvm()).out()).contains(line);
    }
  }

  private JavaProcess start(Receiver receiver, String late) throws IOException {
    var server = new EmbeddedServer(directory);
    return server.start(server.command(receiver), "usage.telemetry." + late);
  }
}
