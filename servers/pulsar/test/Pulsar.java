package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A standalone Pulsar. Its storage binds a port to all addresses, so it gets its own network. */
final class Pulsar extends LoggedServer {

  private final Network network;
  private final List<Integer> ports = Ports.free(3);
  private final List<String> settings = new ArrayList<>();

  Pulsar(Run run, Path directory) throws IOException {
    super("pulsar", run, directory, "messaging service is ready");
    this.network = Network.createIsolated(directory).orElseThrow();
  }

  @Override
  public Receiver receiver() throws IOException {
    return Receiver.within(network, directory());
  }

  /** Adds lines to its {@code standalone.conf}. */
  Pulsar with(String... lines) {
    settings.addAll(List.of(lines));
    return this;
  }

  /** A client of its web service and its broker. */
  ClientProgram client() throws IOException {
    return ClientProgram.start(
        network.join(new JavaCommand(directory())),
        classPath(),
        "pulsar/PulsarUser.java",
        "http://127.0.0.1:" + ports.get(1),
        "pulsar://127.0.0.1:" + ports.get(0));
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration =
        configure(
            "standalone.conf",
            Map.of(
                "broker",
                ports.get(0),
                "web",
                ports.get(1),
                "settings",
                String.join("\n", settings)));
    var data = directory().resolve("PLANTED-data");
    return network
        .join(java(TO_FILE_AND_CONSOLE))
        .option("-Xmx600m", "-XX:MaxDirectMemorySize=512m")
        .main(
            classPath(),
            "org.apache.pulsar.PulsarStandaloneStarter",
            "--no-functions-worker",
            "--no-stream-storage")
        .argument("--config", configuration.toString(), "-a", "127.0.0.1")
        .argument("--bookkeeper-port", ports.get(2).toString())
        .argument("--bookkeeper-dir", data.resolve("bookkeeper").toString())
        .argument("--metadata-dir", data.resolve("metadata").toString());
  }
}
