package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.server.Listening;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

final class ListenOptions {

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8321",
      converter = Bounds.Port.class,
      description = "The port to listen on (${DEFAULT-VALUE}). 0 picks a free port and prints it.")
  private int port;

  @Option(
      names = "--per-address",
      paramLabel = "N",
      defaultValue = "600",
      converter = Bounds.Count.class,
      description =
          "How many requests an address may send per minute (${DEFAULT-VALUE}). 0: no limit.")
  private int perAddress;

  @Mixin private ServerOptions server;

  /**
   * Returns the HTTP server's settings. It validates the page's password and the senders' tokens,
   * so call it before slow work or changes to files.
   */
  Listening listening(boolean isOwnFleet) {
    return server.listening(port, perAddress, isOwnFleet);
  }

  ServerOptions server() {
    return server;
  }
}
