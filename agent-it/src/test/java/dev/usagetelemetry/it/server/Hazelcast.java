package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A member of a Hazelcast cluster, started like in the distribution. */
final class Hazelcast extends LoggedServer {

  private static final String CLUSTER = "PLANTED-cluster";

  private final int port;
  private final List<Integer> ports;

  private Hazelcast(Run run, Path directory, int port, List<Integer> ports) {
    super("hazelcast", run, directory, " is STARTED");
    this.port = port;
    this.ports = ports;
  }

  static Hazelcast alone(Run run, Path directory) {
    var ports = Ports.free(1);
    return new Hazelcast(run, directory, ports.get(0), ports);
  }

  /** Members that know each other's addresses. */
  static List<Hazelcast> cluster(Run run, Path directory, int size) {
    var ports = Ports.free(size);
    return ports.stream()
        .map(port -> new Hazelcast(run, directory.resolve("member" + port), port, ports))
        .toList();
  }

  ClientProgram client() throws IOException {
    return client("HazelcastUser", "127.0.0.1:" + port, CLUSTER);
  }

  /** The command line of its clients, connected to this member. */
  @Override
  public JavaCommand tool(JavaCommand command, String words) throws IOException {
    return command
        .option("-Dhazelcast.logging.type=none")
        .mainLine(
            classPath()
                + File.pathSeparator
                + Artifacts.classPath(
                    "hazelcast-cli", "info.picocli:picocli:4.7.6", "org.jline:jline-reader:3.26.2"),
            "com.hazelcast.client.console.HazelcastCommandLine -t %s@127.0.0.1:%d %s"
                .formatted(CLUSTER, port, words));
  }

  @Override
  public JavaCommand command() throws IOException {
    var members = new StringBuilder();
    ports.forEach(each -> members.append("<member>127.0.0.1:" + each + "</member>"));
    var configuration = configure("hazelcast.xml", Map.of("port", port, "members", members));
    return java(TO_FILE_AND_CONSOLE)
        .option("-Xmx200m", "-Dhazelcast.config=" + configuration)
        .main(classPath(), "com.hazelcast.core.server.HazelcastMemberStarter");
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }
}
