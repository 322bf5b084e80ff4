package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A GlassFish with a copy of the distribution's own domain, on free ports. Its message broker binds
 * a port to all addresses, so it gets its own network.
 */
final class GlassFish extends LoggedServer {

  private static final String DOMAIN = "PLANTED-domain";
  private static final String UP = " startup time";

  /** The ports in the stock domain.xml, the one of HTTP first. */
  private static final List<String> STOCK_PORTS =
      List.of("8080", "8181", "4848", "7676", "8686", "3700", "3820", "3920");

  private final Network network;
  private final List<Integer> ports = Ports.free(STOCK_PORTS.size());
  private final List<String> disabled = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private boolean isPayara;

  GlassFish(Run run, Path directory) throws IOException {
    super("glassfish", run, directory, UP);
    this.network = Network.createIsolated(directory).orElseThrow();
  }

  /** A Payara Server, which is made from GlassFish. Its phone home is on, and reaches nobody. */
  static GlassFish payaraServer(Run run, Path directory) throws IOException {
    var server = new GlassFish(run, directory).with(Offline.withoutOutsideNames(directory));
    server.isPayara = true;
    return server;
  }

  private Path home() throws IOException {
    return isPayara
        ? Artifacts.distribution("fish.payara.distributions", "payara", version(), "zip", "")
            .resolve("glassfish")
        : files().resolve("glassfish");
  }

  /** Adds an option for the server's JVM. */
  GlassFish with(String option) {
    options.add("<jvm-options>" + option + "</jvm-options>");
    return this;
  }

  /** Runs a command of asadmin on the running server. */
  void administer(String line) throws IOException {
    var port = ports.get(STOCK_PORTS.indexOf("4848"));
    tool(new JavaCommand(directory()), "--host 127.0.0.1 --port " + port + " " + line)
        .option("-Duser.home=" + directory())
        .succeed();
  }

  /** Disables listeners of the stock domain. */
  GlassFish without(String... listeners) {
    disabled.addAll(List.of(listeners));
    return this;
  }

  @Override
  public Receiver receiver() throws IOException {
    return Receiver.within(network, directory());
  }

  @Override
  public JavaCommand command() throws IOException {
    return starting("--verbose ");
  }

  /** Starts the server in the background, as asadmin does by default, and ends. */
  JavaCommand daemon() throws IOException {
    return starting("");
  }

  void stopDaemon() throws IOException {
    tool(
            new JavaCommand(directory()),
            "stop-domain --kill --domaindir " + directory() + " " + DOMAIN)
        .option("-Duser.home=" + directory())
        .run();
  }

  String logFile() {
    return read(DOMAIN + "/logs/server.log");
  }

  private JavaCommand starting(String asadminOptions) throws IOException {
    var stock = home().resolve("domains/domain1");
    try (var files = Files.walk(stock)) {
      for (var file : files.toList()) {
        Files.createDirectories(domain().getParent());
        Files.copy(file, domain().resolve(stock.relativize(file).toString()));
      }
    }
    var settings = domain().resolve("config/domain.xml");
    Files.writeString(
        settings,
        withoutDisabled(onLoopback(Files.readString(settings)))
            .replace("</java-config>", String.join("", options) + "</java-config>"));
    return tool(
        new JavaCommand(directory()),
        "start-domain " + asadminOptions + "--domaindir " + directory() + " " + DOMAIN);
  }

  /** The administration tool, which also starts the server and asks whether domains run. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return network
        .join(command)
        .jar(home().resolve("lib/client/appserver-cli.jar"), line.split(" ", -1));
  }

  private String onLoopback(String settings) {
    var own =
        settings
            .replace("\"0.0.0.0\"", "\"127.0.0.1\"")
            .replace("<network-listener port=", "<network-listener address=\"127.0.0.1\" port=");
    for (var i = 0; i < ports.size(); i++) {
      own = own.replace('"' + STOCK_PORTS.get(i) + '"', "\"" + ports.get(i) + '"');
    }
    return own;
  }

  private String withoutDisabled(String settings) {
    var own = settings;
    for (var listener : disabled) {
      own =
          own.replaceAll(
              "<network-listener (?=[^>]*name=\"" + listener + "\")", "$0enabled=\"false\" ");
    }
    return own;
  }

  private Path domain() {
    return directory().resolve(DOMAIN);
  }

  /** Applications that are copied here are deployed, and undeployed when they are deleted. */
  Path applications() {
    return domain().resolve("autodeploy");
  }

  /** Requests a page, as a new user in its network. */
  void visit(String path) throws IOException {
    network
        .join(new JavaCommand(directory()))
        .program(Path.of("curl"), "--fail", "http://127.0.0.1:" + ports.get(0) + path)
        .succeed();
  }

  /**
   * The console if its log file stays empty, as it may after a quick start, with or without agent.
   */
  @Override
  public String log(JavaProcess process) {
    var file = logFile();
    return file.contains(UP) ? file : process.console();
  }
}
