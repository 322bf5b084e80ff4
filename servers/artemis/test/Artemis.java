package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An Artemis broker: the distribution if it is published, or one embedded in a program. */
final class Artemis extends LoggedServer {

  /** The newest version whose distribution is published. */
  static final String DISTRIBUTED = "2.44.0";

  private static final String BRIDGE =
      """
      <bridges><bridge name="PLANTED-bridge">
        <queue-name>PLANTED-from</queue-name><forwarding-address>PLANTED-to</forwarding-address>
        <user>PLANTED-user</user><password>PLANTED-password</password>
        <static-connectors><connector-ref>PLANTED-connector</connector-ref></static-connectors>
      </bridge></bridges>
      """;

  private static final String DIVERT =
      """
      <diverts><divert name="PLANTED-divert">
        <address>PLANTED-to</address><forwarding-address>PLANTED-elsewhere</forwarding-address>
      </divert></diverts>
      """;

  private static final String CLUSTER =
      """
      <cluster-user>PLANTED-cluster-user</cluster-user>
      <cluster-password>PLANTED-cluster-password</cluster-password>
      <cluster-connections><cluster-connection name="PLANTED-cluster">
        <connector-ref>PLANTED-connector</connector-ref>
        <static-connectors><connector-ref>PLANTED-other</connector-ref></static-connectors>
      </cluster-connection></cluster-connections>
      """;

  private final Path data;
  private final int port;
  private String acceptor = "protocols=CORE,STOMP";
  private String stopped = "";
  private String other = "";
  private String special = "";

  private Artemis(Run run, Path directory, Path data, int port) {
    super("artemis", run, directory, "AMQ221007");
    this.data = data;
    this.port = port;
  }

  /** A broker with a bridge and the two queues that it connects. */
  static Artemis alone(Run run, Path directory) {
    var data = directory.resolve("PLANTED-data");
    var broker = new Artemis(run, directory, data, Ports.free(1).get(0));
    broker.special = BRIDGE;
    return broker;
  }

  /** A primary and a backup that share their store. */
  static List<Artemis> pair(Run run, Path directory) {
    var ports = Ports.free(2);
    var store = directory.resolve("PLANTED-store");
    var primary = new Artemis(run, directory.resolve("one"), store, ports.get(0));
    var backup = new Artemis(run, directory.resolve("two"), store, ports.get(1));
    return List.of(primary.inPair("primary", backup), backup.inPair("backup", primary));
  }

  /** Two brokers of one cluster, which admit anybody. The first has a bridge with three workers. */
  static List<Artemis> cluster(Run run, Path directory) {
    var one = alone(run, directory.resolve("one"));
    var two = alone(run, directory.resolve("two"));
    var open = "<security-enabled>false</security-enabled>";
    var bridge = BRIDGE.replace("</password>", "</password><concurrency>3</concurrency>");
    return List.of(one.inCluster(two.port, open + bridge), two.inCluster(one.port, open));
  }

  private Artemis inPair(String role, Artemis partner) {
    return inCluster(
        partner.port,
        """
        <security-enabled>false</security-enabled>
        <ha-policy><shared-store><%1$s>
          <failover-on-shutdown>true</failover-on-shutdown>
        </%1$s></shared-store></ha-policy>
        """
            .formatted(role));
  }

  /**
   * The first broker of a cluster.
   *
   * @param settings further elements of its {@code broker.xml}
   */
  Artemis inCluster(String settings) {
    return inCluster(port, settings);
  }

  private Artemis inCluster(int portOfOther, String settings) {
    other =
        "<connector name=\"PLANTED-other\">tcp://127.0.0.1:%s</connector>".formatted(portOfOther);
    special = settings + CLUSTER;
    return this;
  }

  /** Replaces the options of its acceptor, which are separated by semicolons. */
  Artemis accepting(String options) {
    acceptor = options;
    return this;
  }

  /** Adds an acceptor for a protocol, which the broker does not start. */
  Artemis notAccepting(String protocol) {
    stopped =
        "<acceptor name='PLANTED-stopped'>tcp://127.0.0.1:%s?protocols=%s;autoStart=false</acceptor>"
            .formatted(Ports.free(1).get(0), protocol);
    return this;
  }

  /** Publishes a retained message with MQTT 3.1.1, and returns when the broker has stored it. */
  void retain(String topic) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Wait.TIMEOUT.toMillis());
      var out = new DataOutputStream(socket.getOutputStream());
      // CONNECT with a clean session and the client id "x".
      out.write(new byte[] {0x10, 13, 0, 4, 'M', 'Q', 'T', 'T', 4, 2, 0, 60, 0, 1, 'x'});
      assertThat(socket.getInputStream().readNBytes(4))
          .as("CONNACK")
          .containsExactly(0x20, 2, 0, 0);
      // PUBLISH with QoS 1 and RETAIN, the packet id 1, and one byte of payload.
      out.write(new byte[] {0x33, (byte) (topic.length() + 5)});
      out.writeUTF(topic);
      out.write(new byte[] {0, 1, 'x'});
      assertThat(socket.getInputStream().readNBytes(4)).as("PUBACK").containsExactly(0x40, 2, 0, 1);
    }
  }

  Stomp client() throws IOException {
    return new Stomp(port, "PLANTED-client");
  }

  @Override
  public JavaCommand command() throws IOException {
    writeConfiguration();
    var command = java(TO_FILE_AND_CONSOLE).option("-Xmx256m", "-Dartemis.instance=" + directory());
    command.option("-Djava.security.auth.login.config=" + resource("login.config"));
    return hasDistribution(version()) ? fromDistribution(command) : embedded(command);
  }

  private static boolean hasDistribution(String version) {
    return Integer.parseInt(version.split("\\.", -1)[1]) < 50;
  }

  /** Like the start script, this runs the boot jar, which creates a class loader for all others. */
  private JavaCommand fromDistribution(JavaCommand command) throws IOException {
    configure("etc/bootstrap.xml", Map.of());
    configure("etc/management.xml", Map.of());
    return command
        .option("-Dartemis.home=" + files(), "-Dartemis.instance.etc=" + directory().resolve("etc"))
        .main(bootJar(files()), "org.apache.activemq.artemis.boot.Artemis", "run");
  }

  private JavaCommand embedded(JavaCommand command) throws IOException {
    return command.main(
        classPath(),
        Built.source("artemis/EmbeddedArtemis.java").toString(),
        configuration().toUri().toString());
  }

  /** The folder with the jars of a version, however it is published. */
  static Path files(String version) throws IOException {
    return hasDistribution(version) ? home(version) : ServerFiles.listed("artemis", version);
  }

  private static Path home(String version) throws IOException {
    return Artifacts.distribution("org.apache.activemq", "apache-artemis", version, "zip", "bin");
  }

  private static String bootJar(Path home) {
    return home.resolve("lib/artemis-boot.jar").toString();
  }

  /** The command line of the distribution. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    var home = home(DISTRIBUTED);
    return command
        .option("-Dartemis.home=" + home, "-Dartemis.instance=" + directory())
        .mainLine(bootJar(home), "org.apache.activemq.artemis.boot.Artemis " + line);
  }

  private Path configuration() {
    return directory().resolve("etc/broker.xml");
  }

  private void writeConfiguration() throws IOException {
    configure(
        "etc/broker.xml",
        Map.of(
            "data",
            data,
            "port",
            port,
            "acceptor",
            acceptor,
            "stopped",
            stopped,
            "other",
            other,
            "special",
            special));
  }

  /** Adds a divert to the configuration, which the broker reloads when it changes. */
  void addDivert() throws IOException {
    special = BRIDGE + DIVERT;
    writeConfiguration();
  }

  void removeDivert() throws IOException {
    special = BRIDGE;
    writeConfiguration();
  }
}
