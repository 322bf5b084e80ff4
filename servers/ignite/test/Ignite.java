package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An Apache Ignite node, started like ignite.sh does, with a test's service on its class path. */
final class Ignite extends LoggedServer {

  private final List<Integer> discoveryPorts;
  private final int discoveryPort;
  private final List<String> settings = new ArrayList<>();
  private final int communicationPort = Ports.free(1).get(0);
  private final int clientPort = Ports.free(1).get(0);
  private boolean checksForUpdates;

  private Ignite(Run run, Path directory, List<Integer> discoveryPorts, int discoveryPort) {
    super("ignite", run, directory, "");
    this.discoveryPorts = discoveryPorts;
    this.discoveryPort = discoveryPort;
  }

  static Ignite alone(Run run, Path directory) {
    var ports = Ports.free(1);
    return new Ignite(run, directory, ports, ports.get(0));
  }

  /** A node with its data on disk, which starts inactive. */
  static Ignite persistent(Run run, Path directory) {
    return alone(run, directory).with("region.persistenceEnabled=true");
  }

  /** A client node of this one, with the same settings. */
  Ignite clientNode(Path directory) {
    var node = new Ignite(run(), directory, discoveryPorts, Ports.free(1).get(0));
    node.settings.addAll(settings);
    return node.with("node.clientMode=true");
  }

  /** Sets properties of the beans in {@code ignite.xml}, each as {@code bean.property=value}. */
  Ignite with(String... properties) {
    settings.addAll(List.of(properties));
    return this;
  }

  /** Leaves its check for updates as it comes, which is on: only for {@link Offline}. */
  Ignite checkingForUpdates() {
    checksForUpdates = true;
    return this;
  }

  static List<Ignite> cluster(Run run, Path directory, int size) {
    var ports = Ports.free(size);
    return ports.stream()
        .map(port -> new Ignite(run, directory.resolve("node" + port), ports, port))
        .toList();
  }

  @Override
  public JavaCommand command() throws IOException {
    var nodes = new StringBuilder();
    discoveryPorts.forEach(port -> nodes.append("<value>127.0.0.1:" + port + "</value>"));
    var configuration =
        configure(
            "ignite.xml",
            Map.of(
                "logging",
                resource("log4j2.xml"),
                "settings",
                String.join("\n", settings),
                "rest",
                Ports.free(1).get(0),
                "discovery",
                discoveryPort,
                "nodes",
                nodes,
                "communication",
                communicationPort,
                "client",
                clientPort));
    var command = checksForUpdates ? java() : java().option("-DIGNITE_UPDATE_NOTIFIER=false");
    return command
        .option("-Xmx256m", "-Djava.net.preferIPv4Stack=true", "-DIGNITE_HOME=" + directory())
        .option("-DIGNITE_NO_ASCII=true")
        .main(
            classPath() + ":" + services(),
            "org.apache.ignite.startup.cmdline.CommandLineStartup",
            configuration.toString());
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }

  /** Compiles the service that the client deploys. */
  private Path services() throws IOException {
    return ClientSources.compile(
        run().jdk(), classPath(), "ignite/PlantedService.java", directory().resolve("services"));
  }

  /** A client of this node. */
  ClientProgram client() throws IOException {
    return ClientProgram.start(
        withStockOptions(new JavaCommand(directory())).option("-Djava.net.preferIPv4Stack=true"),
        classPath() + ":" + directory().resolve("services"),
        "ignite/IgniteUser.java",
        "127.0.0.1:" + clientPort,
        "127.0.0.1:" + discoveryPort);
  }

  /** control.sh, connected to this node. Its jar is published from 2.17 on. */
  @Override
  public JavaCommand tool(JavaCommand command, String words) throws IOException {
    return withStockOptions(command)
        .option("-Djava.net.preferIPv4Stack=true")
        .mainLine(
            Artifacts.classPath(
                "ignite-control-" + version(),
                "org.apache.ignite:ignite-control-utility:" + version()),
            "org.apache.ignite.internal.commandline.CommandHandler --host 127.0.0.1 --port %s %s"
                .formatted(clientPort, words));
  }

  @Override
  boolean isUp(JavaProcess process) {
    return process.console().contains("Ignite node started OK");
  }
}
