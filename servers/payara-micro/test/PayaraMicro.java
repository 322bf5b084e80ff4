package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A Payara Micro: its jar alone, or embedded in a program that deploys while it runs. */
final class PayaraMicro extends LoggedServer {

  private static final String LISTENER = "network-config.network-listeners.network-listener.";

  private final int port = Ports.free(1).get(0);
  private final List<Integer> gridPorts;
  private final List<String> arguments = new ArrayList<>();
  private final StringBuilder bootCommands = new StringBuilder();
  private String withoutOthers = "--nocluster";
  private boolean phonesHome;

  /**
   * @param gridPorts of all members of the data grid, this one first; empty for a single server
   */
  private PayaraMicro(Run run, Path directory, List<Integer> gridPorts) {
    super("payara-micro", run, directory, ") ready in ");
    this.gridPorts = gridPorts;
    set(LISTENER + "http-listener.address=127.0.0.1");
  }

  static PayaraMicro alone(Run run, Path directory) {
    return new PayaraMicro(run, directory, List.of());
  }

  /** Two embedded servers that know each other; the second keeps no data of the grid. */
  static List<PayaraMicro> pair(Run run, Path directory) {
    var ports = Ports.free(2);
    var reversed = List.of(ports.get(1), ports.get(0));
    return List.of(
        new PayaraMicro(run, directory.resolve("one"), ports),
        new PayaraMicro(run, directory.resolve("two"), reversed).lite());
  }

  /** Deploys an application at its start. */
  PayaraMicro deploy(String name, WebArchive application) throws IOException {
    arguments.addAll(List.of("--deploy", application(name, application)));
    return this;
  }

  /** Sets an attribute of its configuration before the boot, without an option of its own. */
  PayaraMicro set(String attribute) {
    bootCommands.append("set configs.config.server-config.").append(attribute).append('\n');
    return this;
  }

  /** Adds a listener with the certificate that comes with it. */
  PayaraMicro withTls() {
    arguments.addAll(List.of("--sslport", Ports.free(1).get(0).toString()));
    return set(LISTENER + "https-listener.address=127.0.0.1");
  }

  PayaraMicro loggingToFile() {
    arguments.addAll(List.of("--logtofile", directory().resolve("server.log").toString()));
    return this;
  }

  /** The JDK's handler adds a generation number to the name of the file. */
  @Override
  public String log(JavaProcess process) {
    return arguments.contains("--logtofile") ? read("server.log.0") : super.log(process);
  }

  PayaraMicro withoutDataGrid() {
    withoutOthers = "--nohazelcast";
    return this;
  }

  /** Leaves its phone home as it comes, which is on: only for {@link Offline}. */
  PayaraMicro phoningHome() {
    phonesHome = true;
    return this;
  }

  private PayaraMicro lite() {
    arguments.add("--lite");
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
    Files.writeString(commands, bootCommands);
    var command = java().option("-Xmx384m", "-Dhazelcast.socket.bind.any=false");
    var server =
        (gridPorts.isEmpty() ? standalone(command) : embedded(command))
            .argument("--port", Integer.toString(port))
            .argument("--prebootcommandfile", commands.toString())
            .argument("--name", "PLANTED-instance", "--instancegroup", "PLANTED-group")
            .argument(arguments.toArray(String[]::new));
    return phonesHome ? server : server.argument("--disablephonehome");
  }

  private JavaCommand standalone(JavaCommand command) throws IOException {
    return command.jar(jar()).argument(withoutOthers);
  }

  private JavaCommand embedded(JavaCommand command) throws IOException {
    var jar = jar().toString();
    var program =
        ClientSources.compile(
            run().jdk(), jar, "payara-micro/PayaraProgram.java", directory().resolve("program"));
    var members =
        gridPorts.stream().sorted().map("127.0.0.1:%s"::formatted).collect(Collectors.joining(","));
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

  /** Writes an application that can be named on the command line or be arguments. */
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
