package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A Payara Micro: its jar alone, or embedded in a program that deploys while it runs. */
final class PayaraMicro extends LoggedServer {

  private static final String ON_LOOPBACK =
      "set configs.config.server-config.network-config.network-listeners"
          + ".network-listener.http-listener.address=127.0.0.1\n";

  private final int port = Ports.free(1).get(0);
  private final List<Integer> gridPorts;
  private final List<String> deployed = new ArrayList<>();

  /**
   * @param gridPorts of all members of the data grid, this one first; empty for a single server
   */
  private PayaraMicro(Run run, Path directory, List<Integer> gridPorts) {
    super("payara-micro", run, directory, ") ready in ");
    this.gridPorts = gridPorts;
  }

  static PayaraMicro alone(Run run, Path directory) {
    return new PayaraMicro(run, directory, List.of());
  }

  /** Two embedded servers that know each other. */
  static List<PayaraMicro> pair(Run run, Path directory) {
    var ports = Ports.free(2);
    var reversed = List.of(ports.get(1), ports.get(0));
    return List.of(
        new PayaraMicro(run, directory.resolve("one"), ports),
        new PayaraMicro(run, directory.resolve("two"), reversed));
  }

  /** Deploys an application at its start. */
  PayaraMicro deploy(String name, WebArchive application) throws IOException {
    deployed.addAll(List.of("--deploy", application(name, application)));
    return this;
  }

  private Path jar() throws IOException {
    return files().resolve("payara-micro-" + version() + ".jar");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return command.jar(jar(), line);
  }

  @Override
  public JavaCommand command() throws IOException {
    var commands = Files.createDirectories(directory()).resolve("boot");
    Files.writeString(commands, ON_LOOPBACK);
    var command = java().option("-Xmx384m", "-Dhazelcast.socket.bind.any=false");
    return (gridPorts.isEmpty() ? standalone(command) : embedded(command))
        .argument("--port", Integer.toString(port))
        .argument("--prebootcommandfile", commands.toString())
        .argument("--name", "PLANTED-instance", "--instancegroup", "PLANTED-group")
        .argument(deployed.toArray(String[]::new))
        // Payara Micro would call home.
        .argument("--disablephonehome");
  }

  private JavaCommand standalone(JavaCommand command) throws IOException {
    return command.jar(jar()).argument("--nocluster");
  }

  private JavaCommand embedded(JavaCommand command) throws IOException {
    var jar = jar().toString();
    var program =
        ClientSources.compile(
            run().jdk(), jar, "payara-micro/PayaraProgram.java", directory().resolve("program"));
    var members =
        gridPorts.stream().sorted().map("127.0.0.1:%d"::formatted).collect(Collectors.joining(","));
    return command
        // If the jar is started directly, its manifest has these options.
        .option("--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED")
        .option("--add-opens=java.base/java.lang=ALL-UNNAMED")
        .option("--add-opens=java.base/java.net=ALL-UNNAMED")
        .option("--add-opens=java.base/java.util=ALL-UNNAMED")
        .option("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED")
        .main(program + ":" + jar, "PayaraProgram")
        .argument("--clustermode", "tcpip:" + members, "--interfaces", "127.0.0.1")
        .argument("--startport", gridPorts.get(0).toString())
        .argument("--clustername", "PLANTED-cluster");
  }

  HttpUser user() {
    return new HttpUser("http://127.0.0.1:" + port);
  }

  /** Writes an application that can be named on the command line or be deployed. */
  String application(String name, WebArchive application) throws IOException {
    return application
        .write(Files.createDirectories(directory()).resolve(name + ".war"))
        .toString();
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }
}
