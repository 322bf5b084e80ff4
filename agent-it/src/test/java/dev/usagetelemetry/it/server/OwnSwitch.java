package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Servers with a switch of their own for telemetry. */
final class OwnSwitch {

  private OwnSwitch() {}

  /**
   * The agent's settings with a profile that does not know the switch. No test turns a server's own
   * telemetry on, and with it off, the built-in profile sends nothing.
   */
  static String ignoredIn(String settings, String id, Path directory) throws IOException {
    var builtIn = Files.readString(Built.profiles().resolve(id + ".json"));
    var without = builtIn.replaceFirst("(?s)\n  \"optOut\": \\{.*?\n  },", "");
    var file = Files.writeString(Files.createDirectories(directory).resolve(id + ".json"), without);
    return "profiles=" + file + (settings.isEmpty() ? "" : "," + settings);
  }

  /** An application opts out in the file in which its framework looks for settings. */
  static void assertObeysItsConfiguration(LoggedServer server) throws IOException {
    var folder = Files.createDirectories(server.directory().resolve("config"));
    var file =
        Files.writeString(folder.resolve("application.properties"), "usage.telemetry.optout=true");
    assertOptsOut(
        server,
        server.command().variable("MICRONAUT_CONFIG_FILES", file.toString()),
        "usage.telemetry.optout in the application's configuration");
  }

  /** With its switch off, a server logs its messages, says why it sends none, and sends none. */
  static void assertOptsOut(RealServer server, String setting) throws IOException {
    assertOptsOut(server, server.command(), setting);
  }

  private static void assertOptsOut(RealServer server, JavaCommand command, String setting)
      throws IOException {
    try (var receiver = server.receiver();
        var process =
            command.agent("first-report=PT1S,interval=PT1S,endpoint=" + receiver.url()).start()) {
      server.awaitUp(process);
      Wait.until("two messages", () -> server.log(process).split("\"uptime\"", -1).length > 2);
      assertThat(server.log(process))
          .contains("You have opted out by setting " + setting + ": nothing is sent.")
          .contains("not sent, since you have opted out by setting " + setting + ":");
      assertThat(receiver.bodies()).isEmpty();
    }
  }
}
