package dev.usagetelemetry.it.server;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An Infinispan server, from a flat class path or as its distribution loads itself. */
final class Infinispan extends LoggedServer {

  private static final String BOOTSTRAP = "org.infinispan.server.Bootstrap";

  private final boolean loader;
  private final int endpoint = Ports.free(1).get(0);
  private final int clusterPort;
  private final List<Integer> clusterPorts;
  private String file = "infinispan.xml";

  private Infinispan(
      Run run, Path directory, boolean loader, int clusterPort, List<Integer> clusterPorts) {
    super("infinispan", run, directory, "ISPN080001");
    this.loader = loader;
    this.clusterPort = clusterPort;
    this.clusterPorts = clusterPorts;
  }

  static Infinispan alone(Run run, Path directory) {
    return cluster(run, directory, 1).get(0);
  }

  /** A server with its classes in a separate class loader, a child of the application's. */
  static Infinispan fromLoader(Run run, Path directory) {
    var ports = Ports.free(1);
    return new Infinispan(run, directory, true, ports.get(0), ports);
  }

  static List<Infinispan> cluster(Run run, Path directory, int size) {
    var ports = Ports.free(size);
    return ports.stream()
        .map(port -> new Infinispan(run, directory.resolve("node" + port), false, port, ports))
        .toList();
  }

  static Path jars(String version) throws IOException {
    var jars =
        new ArrayList<>(
            List.of(
                "org.infinispan:infinispan-server-runtime:" + version,
                "org.apache.logging.log4j:log4j-core:2.25.5",
                "import:org.apache.logging.log4j:log4j-bom:2.25.5"));
    if (!version.startsWith("16.")) {
      jars.add(loaderOf(version));
    }
    return Artifacts.folder("infinispan-" + version, jars.toArray(String[]::new));
  }

  /** Before 16, the server needs the loader's classes, however it is loaded. */
  private static String loaderOf(String version) {
    return "org.infinispan:infinispan-server-runtime:" + version + ":loader";
  }

  /** Uses another of the configurations in its folder. */
  Infinispan configuredBy(String name) {
    file = name;
    return this;
  }

  ClientProgram client() throws IOException {
    return ClientProgram.start(
        directory(),
        Artifacts.classPath(
            "infinispan-client-" + version(),
            "org.infinispan:infinispan-client-hotrod:" + version()),
        "infinispan/InfinispanUser.java",
        "127.0.0.1:" + endpoint);
  }

  /** Stops the connector for Hot Rod, as an administrator does. */
  void stopHotRod() throws IOException, InterruptedException {
    new HttpUser("http://127.0.0.1:" + endpoint + "/rest/v2/server/connectors/")
        .send("POST", "HotRod-hotrod-default?action=stop");
  }

  /** Its start program, or its command line, connected to this server. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return line.startsWith("CLI ")
        ? commandLine(command, line.substring(4))
        : command.mainLine(classPath(), BOOTSTRAP + " " + line);
  }

  /** With the libraries that the distribution adds. */
  private JavaCommand commandLine(JavaCommand command, String words) throws IOException {
    return command.mainLine(
        Artifacts.classPath(
            "infinispan-cli-" + version(),
            "org.infinispan:infinispan-cli-client:" + version(),
            "org.infinispan:infinispan-core:" + version(),
            "org.openjdk.jmh:jmh-core:1.37"),
        "org.infinispan.cli.commands.CLI -c http://127.0.0.1:" + endpoint + " " + words);
  }

  @Override
  public JavaCommand command() throws IOException {
    var server = directory().resolve("PLANTED-server");
    // The folder for extensions; 16 does not start without it.
    Files.createDirectories(server.resolve("lib"));
    var nodes = clusterPorts.stream().map("127.0.0.1[%s]"::formatted).collect(joining(","));
    configure(
        "PLANTED-server/conf/" + file,
        Map.of("node", clusterPort, "nodes", nodes, "endpoint", endpoint, "schema", schema()));
    for (var empty : List.of("users.properties", "groups.properties")) {
      Files.writeString(server.resolve("conf").resolve(empty), "#$REALM_NAME=PLANTED-realm$\n");
    }
    var command =
        java()
            .option("-Xmx256m", "-Djava.net.preferIPv4Stack=true")
            .option("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .option("-Dinfinispan.server.home.path=" + directory());
    return (loader
            ? command.main(home(), "org.infinispan.server.loader.Loader", BOOTSTRAP)
            : command.main(classPath(), BOOTSTRAP))
        .argument("-s", server.toString(), "-c", file)
        .argument("-l", resource("log4j2.xml").toString());
  }

  /**
   * Arranges the jars as in the distribution, where the loader finds them below the home. It does
   * not accept a jar in two variants.
   *
   * @return the class path of the distribution's script
   */
  private String home() throws IOException {
    var lib = Files.createDirectories(directory().resolve("lib"));
    try (var jars = Files.list(files())) {
      for (var jar : jars.filter(each -> !isExcluded(each.getFileName().toString())).toList()) {
        Files.copy(jar, lib.resolve(jar.getFileName()));
      }
    }
    return Artifacts.classPath("infinispan-loader-" + version(), loaderOf(version()), "-*:*");
  }

  private static boolean isExcluded(String jar) {
    return jar.contains("-linux-") || jar.endsWith("-loader.jar");
  }

  private String schema() {
    var digits = version().split("\\.", -1);
    return digits[0] + "." + digits[1];
  }
}
