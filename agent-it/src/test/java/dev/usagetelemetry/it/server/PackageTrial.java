package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test of a package with its stock ports, which therefore gets a network of its own. */
abstract class PackageTrial {

  @TempDir Path directory;

  Network network;
  Receiver receiver;

  @BeforeEach
  void createNetwork() throws IOException {
    network = Network.createIsolated(directory).orElseThrow();
    receiver = Receiver.within(network, directory);
  }

  @AfterEach
  void removeNetwork() {
    receiver.close();
    network.close();
  }
}
