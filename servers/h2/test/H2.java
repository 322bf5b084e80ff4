package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** H2's TCP server. */
final class H2 extends LoggedServer {

  private final int port = Ports.free(1).get(0);
  private final List<String> arguments = new ArrayList<>();
  private Optional<Network> network = Optional.empty();

  H2(Run run, Path directory) {
    super("h2", run, directory, "TCP server running");
  }

  /** Adds arguments of {@code org.h2.tools.Server}. */
  H2 with(String... more) {
    arguments.addAll(List.of(more));
    return this;
  }

  /** For arguments that let other machines in. */
  H2 within(Network isolated) {
    network = Optional.of(isolated);
    return this;
  }

  String url(String database) {
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/./" + database;
  }

  /** The URL of the same database without the server, which creates none by default. */
  String embeddedUrl(String database) {
    return "jdbc:h2:" + data().resolve(database);
  }

  /** Starts a program that has H2 as a library, and the agent with these settings. */
  ClientProgram application(String settings) throws IOException {
    var command = java().option("-Dh2.bindAddress=127.0.0.1").agent(settings);
    return ClientProgram.start(command, classPath(), "h2/H2Client.java");
  }

  private Path data() {
    return directory().resolve("PLANTED-data");
  }

  @Override
  public Receiver receiver() throws IOException {
    return network.isPresent() ? Receiver.within(network.get(), directory()) : new Receiver();
  }

  @Override
  public JavaCommand command() throws IOException {
    var command =
        java()
            // H2 keeps its key store and the settings of its console in the home directory.
            .option("-Xmx96m", "-Dh2.bindAddress=127.0.0.1", "-Duser.home=" + directory())
            .main(classPath(), "org.h2.tools.Server", "-tcp", "-tcpPort", Integer.toString(port))
            .argument("-baseDir", Files.createDirectories(data()).toString())
            .argument(arguments.toArray(String[]::new));
    return network.map(isolated -> isolated.join(command)).orElse(command);
  }
}
