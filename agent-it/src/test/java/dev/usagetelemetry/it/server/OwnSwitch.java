package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Servers with a switch of their own for telemetry. */
final class OwnSwitch {

  static final String EACH_SECOND = "first-report=PT1S,interval=PT1S";

  private OwnSwitch() {}

  /**
   * The agent's settings with a profile that does not know the switch. A server's own telemetry is
   * on only in a network like that of {@link Offline}, and with it off, the built-in profile sends
   * nothing.
   */
  static String ignoredIn(String settings, String id, Path directory) throws IOException {
    var builtIn = Files.readString(new ServerFolder(id).profile());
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
        var process = command.agent(EACH_SECOND + ",endpoint=" + receiver.url()).start()) {
      server.awaitUp(process);
      assertOptedOut(server, process, receiver, setting);
    }
  }

  /** The same for a server that runs. */
  static void assertOptedOut(
      RealServer server, JavaProcess process, Receiver receiver, String setting)
      throws IOException {
    Wait.until("two messages", () -> messagesIn(server.log(process)) > 1);
    assertThat(server.log(process))
        .contains("You have opted out by setting " + setting + ": nothing is sent.")
        .contains(notSent(setting));
    assertThat(receiver.bodies()).isEmpty();
  }

  /** A server whose switch has been turned off while it runs says so on its console, and stops. */
  static void assertStopsSending(JavaProcess process, Receiver receiver, String setting) {
    process.awaitOnConsole(notSent(setting));
    var sent = receiver.bodies();
    var logged = messagesIn(process.console());
    Wait.until("two more messages", () -> messagesIn(process.console()) > logged + 1);
    assertThat(receiver.bodies()).isEqualTo(sent);
  }

  static int messagesIn(String log) {
    return log.split("\"uptime\"", -1).length - 1;
  }

  /** How a message in the log begins that a switch has stopped. */
  static String notSent(String setting) {
    return "not sent, since you have opted out by setting " + setting + ":";
  }
}
