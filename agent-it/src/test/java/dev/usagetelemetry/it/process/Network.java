package dev.usagetelemetry.it.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A network with only loopback, for servers that bind a port to all addresses, whatever their
 * configuration says. Ends with the test.
 */
public final class Network implements AutoCloseable {

  private final JavaProcess holder;

  private Network(JavaProcess holder) {
    this.holder = holder;
  }

  /**
   * Creates a network.
   *
   * @return empty if this machine does not allow it
   */
  public static Optional<Network> createIsolated(Path directory) throws IOException {
    var holder =
        new JavaCommand(directory)
            .program(
                Path.of("/bin/sh"),
                "-c",
                "exec unshare --net sh -c 'ip link set lo up && echo up && exec sleep 3600'")
            .start();
    Wait.until(() -> !holder.isAlive() || holder.out().contains("up"));
    if (holder.isAlive()) {
      return Optional.of(new Network(holder));
    }
    System.out.println("Cannot create a separate network: " + holder.err().strip());
    return Optional.empty();
  }

  /** Makes a command run in this network. */
  public JavaCommand join(JavaCommand command) {
    return command.under("nsenter", "--net=/proc/" + holder.pid() + "/ns/net", "--");
  }

  @Override
  public void close() {
    holder.close();
  }
}
