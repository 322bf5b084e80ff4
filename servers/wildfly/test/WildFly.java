package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A standalone WildFly from the distribution, with its own base directory and its own start script.
 */
final class WildFly extends LoggedServer {

  private static final Pattern BINDING =
      Pattern.compile("(<socket-binding name=\"([^\"]+)\"[^>]* port=\")[^\"]+\"");

  private static final String BY_MULTICAST =
      "<socket-protocol type=\"MPING\" socket-binding=\"jgroups-mping\"/>";

  private static final String FOUND_DEAD = "<protocol type=\"FD_ALL3\"/>";

  private final Path base;
  private final Map<String, Integer> ports = new HashMap<>();
  private final List<Integer> clusterPorts;
  private String configuration;
  private String[] arguments = {};

  /**
   * @param clusterPorts of all nodes, this one first; empty for a single server
   */
  private WildFly(Run run, Path directory, List<Integer> clusterPorts) {
    super("wildfly", run, directory, "WFLYSRV0025");
    this.base = directory.resolve("PLANTED-base");
    this.clusterPorts = clusterPorts;
    this.configuration = clusterPorts.isEmpty() ? "standalone.xml" : "standalone-full-ha.xml";
  }

  /** A server with the default configuration. */
  static WildFly alone(Run run, Path directory) {
    return new WildFly(run, directory, List.of());
  }

  /** Two servers with all subsystems, which find each other on loopback. */
  static List<WildFly> pair(Run run, Path directory) {
    var ports = Ports.free(2);
    var reversed = List.of(ports.get(1), ports.get(0));
    return List.of(
        new WildFly(run, directory.resolve("one"), ports),
        new WildFly(run, directory.resolve("two"), reversed));
  }

  @Override
  public JavaCommand command() throws IOException {
    prepare();
    return new JavaCommand(directory())
        .program(
            files().resolve("bin/standalone.sh"),
            "-c",
            configuration,
            "-b=127.0.0.1",
            "-bmanagement=127.0.0.1",
            "-bprivate=127.0.0.1",
            "-bunsecure=127.0.0.1",
            "-Djboss.server.base.dir=" + base,
            "-Djboss.node.name=PLANTED-node" + clusterPorts.stream().limit(1).toList())
        .argument(arguments)
        .variable("JAVA_HOME", run().jdk().toString())
        // Makes the script forward the signal that ends the server.
        .variable("LAUNCH_JBOSS_IN_BACKGROUND", "true");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return command
        .programLine(files().resolve("bin"), line)
        .variable("JAVA_HOME", run().jdk().toString())
        .variable("JAVA_OPTS", "-Djboss.server.base.dir=" + prepare());
  }

  /**
   * Chooses another configuration.
   *
   * @param file one of the distribution's, or else one in its folder
   * @param arguments of the start script
   */
  WildFly with(String file, String... arguments) {
    this.configuration = file;
    this.arguments = arguments;
    return this;
  }

  /** Writes the files that it starts with, unless they are there already. */
  Path prepare() throws IOException {
    if (Files.exists(base)) {
      return base;
    }
    var theirs = files().resolve("standalone/configuration");
    var ours = Files.createDirectories(base.resolve("configuration"));
    Files.createDirectories(base.resolve("deployments"));
    try (var files = Files.list(theirs)) {
      for (var file : files.filter(each -> each.toString().endsWith(".properties")).toList()) {
        Files.copy(file, ours.resolve(file.getFileName()));
      }
    }
    var stock = theirs.resolve(configuration);
    var xml = Files.readString(Files.exists(stock) ? stock : resource(configuration));
    Files.writeString(
        ours.resolve(configuration),
        withFreePorts(clusterPorts.isEmpty() ? xml : clusteredOnLoopback(xml))
            // Lets the test manage it without a password, and speeds up the deployment scanner.
            .replace(" http-authentication-factory=\"management-http-authentication\"", "")
            .replace("scan-interval=\"5000\"", "scan-interval=\"500\""));
    return base;
  }

  /** Replaces INFO with WARN, for the root logger and for the console. */
  WildFly loggingWarningsOnly() throws IOException {
    var file = prepare().resolve("configuration").resolve(configuration);
    Files.writeString(
        file, Files.readString(file).replace("<level name=\"INFO\"/>", "<level name=\"WARN\"/>"));
    return this;
  }

  private String withFreePorts(String xml) {
    return BINDING
        .matcher(xml)
        .replaceAll(binding -> {
          var port = ports.computeIfAbsent(binding.group(2), name -> Ports.free(1).get(0));
          return binding.group(1) + port + "\"";
        });
  }

  /** Tells the nodes of each other, and shortens the wait for one that is dead. */
  private String clusteredOnLoopback(String xml) {
    ports.put("jgroups-tcp", clusterPorts.get(0));
    var hosts =
        clusterPorts.stream().map("127.0.0.1[%s]"::formatted).collect(Collectors.joining(","));
    return xml.replace("stack=\"udp\"", "stack=\"tcp\"")
        .replace("advertise-socket=\"modcluster\"", "advertise=\"false\"")
        .replace(
            BY_MULTICAST,
            """
            <protocol type="TCPPING">
              <property name="initial_hosts">%s</property><property name="port_range">0</property>
            </protocol>
            """
                .formatted(hosts))
        .replace(
            FOUND_DEAD,
            """
            <protocol type="FD_ALL3">
              <property name="timeout">3000</property><property name="interval">1000</property>
            </protocol>
            """);
  }

  @Override
  public String log(JavaProcess process) {
    return read("PLANTED-base/log/server.log");
  }

  HttpUser user() {
    return new HttpUser("http://127.0.0.1:" + ports.get("http"));
  }

  /** A client of the management interface, which takes operations in JSON. */
  private HttpUser manager() {
    return new HttpUser("http://127.0.0.1:" + ports.get("management-http") + "/management");
  }

  /**
   * Runs a management operation.
   *
   * @param address such as {@code subsystem/undertow}; empty for the server
   * @param operation its name and parameters, as members of a JSON object without quotation marks
   *     around names
   */
  void manage(String address, String operation) throws IOException, InterruptedException {
    var steps = address.replaceAll("[^/]+", "'$0'").replace('/', ',');
    var request = Json.unquoted("{address: [%s], %s}".formatted(steps, operation));
    manager().send("POST", "", request.toString());
  }

  /** Deploys an application through the scanner; returns when it is running or has failed. */
  void deploy(String name, WebArchive application) throws IOException {
    application.write(deployments().resolve(name + ".war"));
    awaitMarker(name, "deployed", "failed");
  }

  void undeploy(String name) throws IOException {
    Files.delete(deployments().resolve(name + ".war"));
    awaitMarker(name, "undeployed");
  }

  private void awaitMarker(String name, String... markers) {
    var wanted = new ArrayList<Path>();
    for (var marker : markers) {
      wanted.add(deployments().resolve(name + ".war." + marker));
    }
    Wait.until(name, () -> wanted.stream().anyMatch(Files::exists));
  }

  private Path deployments() {
    return base.resolve("deployments");
  }
}
