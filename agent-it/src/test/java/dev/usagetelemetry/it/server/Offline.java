package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A place where a server may run with its own call home on: a network with nothing but loopback and
 * a receiver, in which no outside name resolves. Servers run with the built-in profile there, and
 * end with it.
 */
final class Offline implements AutoCloseable {

  private final Network network;
  private final Receiver receiver;
  private final String withoutNames;
  private final List<JavaProcess> processes = new ArrayList<>();

  Offline(Path directory) throws IOException {
    withoutNames = withoutOutsideNames(directory);
    network = Network.createIsolated(directory).orElseThrow();
    receiver = Receiver.within(network, directory);
  }

  /** The option with which a JVM resolves only the names of this machine. */
  static String withoutOutsideNames(Path directory) throws IOException {
    var names = "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n";
    return "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), names);
  }

  /** A server whose own switch is on sends, and its disclosure names that switch. */
  static void assertSends(LoggedServer server, String setting) throws IOException {
    try (var offline = new Offline(server.directory())) {
      offline.assertSends(server, offline.start(server, server.command()), setting);
    }
  }

  void assertSends(RealServer server, JavaProcess process, String setting) throws IOException {
    receiver.awaitAny();
    assertThat(server.log(process))
        .contains("You can also turn telemetry off with " + setting + ".");
  }

  /** A server that this command starts sends nothing, and says why. */
  static void assertOptsOut(LoggedServer server, JavaCommand command, String setting)
      throws IOException {
    try (var offline = new Offline(server.directory())) {
      OwnSwitch.assertOptedOut(server, offline.start(server, command), offline.receiver, setting);
    }
  }

  Receiver receiver() {
    return receiver;
  }

  /** Starts a server that reports each second, and waits until it is up. */
  JavaProcess start(RealServer server, JavaCommand command) throws IOException {
    return start(server, command, OwnSwitch.EACH_SECOND + ",endpoint=" + receiver.url());
  }

  /**
   * Starts a server, and waits until it is up.
   *
   * @param settings of the agent
   */
  JavaProcess start(RealServer server, JavaCommand command, String settings) throws IOException {
    var process = network.join(command).option(withoutNames).agent(settings).start();
    processes.add(process);
    server.awaitUp(process);
    return process;
  }

  @Override
  public void close() {
    processes.forEach(JavaProcess::close);
    receiver.close();
    network.close();
  }
}
