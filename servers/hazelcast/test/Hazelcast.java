package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A member of a Hazelcast cluster, started like in the distribution. */
final class Hazelcast extends LoggedServer {

  private static final String CLUSTER = "PLANTED-cluster";

  private final int port;
  private final List<Integer> ports;
  private final int restPort = Ports.free(1).get(0);
  private String file = "hazelcast.xml";
  private Optional<Network> network = Optional.empty();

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

  /** Uses another of the configurations in its folder. */
  Hazelcast configuredBy(String name) {
    file = name;
    return this;
  }

  /** For a member that looks for others by multicast. */
  Hazelcast within(Network isolated) {
    network = Optional.of(isolated);
    return this;
  }

  @Override
  public Receiver receiver() throws IOException {
    return network.isPresent() ? Receiver.within(network.get(), directory()) : new Receiver();
  }

  /** Does what {@code hz-cluster-admin} does; needs a REST endpoint. */
  void changeClusterState(String state) throws IOException, InterruptedException {
    var url = "http://127.0.0.1:" + restPort + "/hazelcast/rest/management/cluster/changeState";
    var request =
        HttpRequest.newBuilder(URI.create(url))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(BodyPublishers.ofString(CLUSTER + "&&" + state));
    var answer = HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    assertThat(answer.body()).contains("success");
  }

  ClientProgram client() throws IOException {
    return client("HazelcastUser", "127.0.0.1:" + port, CLUSTER);
  }

  /** A program with members inside, the first with its phone home on: only for {@link Offline}. */
  JavaCommand program() throws IOException {
    var source = "hazelcast/HazelcastMembers.java";
    var classes =
        ClientSources.compile(run().jdk(), classPath(), source, directory().resolve("program"));
    return java(TO_FILE_AND_CONSOLE)
        .option("-Xmx200m", "-Dhazelcast.logging.type=log4j2")
        .main(classes + File.pathSeparator + classPath(), "HazelcastMembers");
  }

  /**
   * A Vert.x with a member of this version inside, with its phone home on: only for {@link
   * Offline}.
   */
  JavaCommand inVertx() throws IOException {
    var libraries =
        classPath()
            + File.pathSeparator
            + ServerFiles.of("vertx", Run.newest("vertx").version())
            + "/*";
    var source = "hazelcast/HazelcastInVertx.java";
    var classes =
        ClientSources.compile(run().jdk(), libraries, source, directory().resolve("program"));
    return java(TO_FILE_AND_CONSOLE)
        .option("-Xmx200m", "-Dhazelcast.logging.type=log4j2")
        .main(classes + File.pathSeparator + libraries, "HazelcastInVertx");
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
            "com.hazelcast.client.console.HazelcastCommandLine -t %s@127.0.0.1:%s %s"
                .formatted(CLUSTER, port, words));
  }

  @Override
  public JavaCommand command() throws IOException {
    var members = new StringBuilder();
    ports.forEach(each -> members.append("<member>127.0.0.1:" + each + "</member>"));
    var memcache = Ports.free(1).get(0);
    var configuration =
        configure(
            file, Map.of("port", port, "members", members, "rest", restPort, "memcache", memcache));
    var command =
        java(TO_FILE_AND_CONSOLE)
            .option("-Xmx200m", "-Dhazelcast.config=" + configuration)
            .main(classPath(), "com.hazelcast.core.server.HazelcastMemberStarter");
    return network.map(isolated -> isolated.join(command)).orElse(command);
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }
}
