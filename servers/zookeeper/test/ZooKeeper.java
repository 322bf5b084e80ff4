package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/** A ZooKeeper, alone or a node of an ensemble. */
final class ZooKeeper extends LoggedServer {

  private final int port;
  private final int number;
  private final List<String> configuration = new ArrayList<>();
  private final List<String> options = new ArrayList<>();

  private ZooKeeper(Run run, Path directory, int port, int number) {
    super("zookeeper", run, directory, "");
    this.port = port;
    this.number = number;
    configuration.add("clientPort=" + port);
    configuration.add("clientPortAddress=127.0.0.1");
    configuration.add("dataDir=" + data());
    configuration.add("admin.serverAddress=127.0.0.1");
    configuration.add("admin.serverPort=" + Ports.free(1).get(0));
  }

  static ZooKeeper alone(Run run, Path directory) {
    var server = new ZooKeeper(run, directory, Ports.free(1).get(0), 0);
    server.configuration.add("tickTime=2000");
    return server;
  }

  /** Nodes that elect a leader. */
  static List<ZooKeeper> ensemble(Run run, Path directory, int voters, int observers) {
    var size = voters + observers;
    var ports = Ports.free(3 * size);
    var members = new ArrayList<String>();
    for (var i = 0; i < size; i++) {
      var role = i < voters ? "participant" : "observer";
      members.add(
          "server.%s=127.0.0.1:%s:%s:%s"
              .formatted(i + 1, ports.get(3 * i + 1), ports.get(3 * i + 2), role));
    }
    var nodes = new ArrayList<ZooKeeper>();
    for (var i = 0; i < size; i++) {
      var node = new ZooKeeper(run, directory.resolve("node" + (i + 1)), ports.get(3 * i), i + 1);
      node.configuration.addAll(List.of("tickTime=500", "initLimit=20", "syncLimit=10"));
      node.with("4lw.commands.whitelist=mntr,srvr", "admin.enableServer=false");
      node.configuration.addAll(members);
      nodes.add(node);
    }
    return nodes;
  }

  /** Adds lines to its {@code zoo.cfg}. */
  ZooKeeper with(String... lines) {
    configuration.addAll(List.of(lines));
    return this;
  }

  /** Gives it a certificate for clients and peers, and Netty, which TLS needs. */
  ZooKeeper withKeys(Path keys) throws IOException, GeneralSecurityException {
    Certificate.export(keys);
    for (var prefix : List.of("ssl.", "ssl.quorum.")) {
      with(
          prefix + "keyStore.location=" + keys,
          prefix + "keyStore.password=" + Certificate.PASSWORD);
      with(prefix + "trustStore.location=" + keys.resolveSibling("authority.pem"));
    }
    return with("serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory");
  }

  /** Turns its port for clients into one for TLS only, where {@link #isUp} gets no answer. */
  ZooKeeper withoutPlainPort() {
    configuration.replaceAll(line -> line.replaceFirst("^clientPort", "secureClientPort"));
    return this;
  }

  /** Enables SASL among peers, which a further setting makes them use. */
  ZooKeeper withQuorumSasl() {
    options.add("-Djava.security.auth.login.config=" + resource("jaas.conf"));
    // In this mode ZooKeeper refuses DIGEST-MD5.
    return with("quorum.auth.enableSasl=TRUE", "fips-mode=false");
  }

  /** Lets clients log in with SASL, and admits the others too. */
  ZooKeeper withClientSasl() {
    options.add("-Djava.security.auth.login.config=" + resource("client-jaas.conf"));
    return with(
        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
        "fips-mode=false");
  }

  ClientProgram client() throws IOException {
    return ClientProgram.start(
        directory(), clientClassPath(), "zookeeper/ZooKeeperClient.java", "127.0.0.1:" + port);
  }

  @Override
  public JavaCommand command() throws IOException {
    Files.createDirectories(data());
    if (number > 0) {
      Files.writeString(data().resolve("myid"), Integer.toString(number));
    }
    var file = directory().resolve("zoo.cfg");
    Files.write(file, configuration);
    return java()
        .option("-Xmx128m")
        .option(options.toArray(String[]::new))
        .option("-Dlogback.configurationFile=" + resource("logback.xml"))
        .main(classPath(), "org.apache.zookeeper.server.quorum.QuorumPeerMain", file.toString());
  }

  private Path data() {
    return directory().resolve("PLANTED-data");
  }

  /** The client's library and the programs of the distribution, without logging. */
  private String clientClassPath() throws IOException {
    return Artifacts.classPath(
        "zookeeper-client-" + version(),
        "org.apache.zookeeper:zookeeper:" + version(),
        "commons-cli:commons-cli:1.5.0",
        "org.xerial.snappy:snappy-java:1.1.10.5",
        "io.dropwizard.metrics:metrics-core:4.1.12.1",
        "org.slf4j:slf4j-nop:2.0.13",
        "-ch.qos.logback:logback-classic",
        "-ch.qos.logback:logback-core");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return command.mainLine(clientClassPath(), "org.apache.zookeeper." + line);
  }

  /** Asks with the command {@code srvr}, since the log does not say when it is up. */
  @Override
  boolean isUp(JavaProcess process) {
    return command("srvr").contains("Mode: ");
  }

  private String command(String word) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      // ZooKeeper may never answer a connection that it accepts during its start.
      socket.setSoTimeout(1_000);
      socket.getOutputStream().write(word.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    } catch (IOException notYet) {
      return "";
    }
  }

  /** The stock configuration logs to the console. */
  @Override
  public String log(JavaProcess process) {
    return process.out();
  }

  /** Where clients connect, as {@code host:port}. */
  String address() {
    return "127.0.0.1:" + port;
  }
}
