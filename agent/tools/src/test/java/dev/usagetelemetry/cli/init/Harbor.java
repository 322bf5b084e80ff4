package dev.usagetelemetry.cli.init;

/** A server that keeps its settings behind a service. */
@SuppressWarnings({"unused", "UnusedVariable"})
final class Harbor {

  private final ConfigurationService configService =
      new ConfigurationService(new DockSettings(true, 4, 8080, 1234));

  record ConfigurationService(DockSettings docks) {}

  record DockSettings(boolean hashingEnabled, int maxShips, int port, int secretNumber) {}

  void start() {}
}
