package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A real Kafka node: configures, formats and starts it, with or without the agent. */
public final class Kafka implements RealServer {

  /** Kafka itself does not start in Turkish, with or without the agent. */
  private static final String ENGLISH = "-Duser.language=en";

  /** A cluster id is 16 random bytes in base64; tests check that this one never leaves. */
  public static final String CLUSTER_ID = "PLANTEDclusterId0123aQ";

  private final String version;
  private final Path directory;
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final List<String> jvmOptions = new ArrayList<>();
  private final Map<String, String> environment = new LinkedHashMap<>();
  private final int port;
  private Path jdk = Built.jdk();
  private boolean standalone;
  private boolean warningsOnly;

  private Kafka(String version, Path directory, int port) {
    this.version = version;
    this.directory = directory;
    this.port = port;
  }

  /** A single node that is both broker and controller. */
  public static Kafka alone(String version, Path directory) throws IOException {
    var ports = Ports.free(2);
    var kafka = new Kafka(version, directory, ports.get(0));
    kafka.standalone = true;
    kafka.node(1, "broker,controller", ports.get(0), ports.get(1));
    kafka.set("controller.quorum.bootstrap.servers", "127.0.0.1:" + ports.get(1));
    return kafka;
  }

  /** Nodes of one quorum, each both broker and controller. */
  public static List<Kafka> quorum(String version, Path directory, int size) throws IOException {
    var ports = Ports.free(2 * size);
    var voters = new ArrayList<String>();
    for (var i = 1; i <= size; i++) {
      voters.add(i + "@127.0.0.1:" + ports.get(2 * i - 1));
    }
    var nodes = new ArrayList<Kafka>();
    for (var i = 1; i <= size; i++) {
      var kafka = new Kafka(version, directory.resolve("node" + i), ports.get(2 * i - 2));
      kafka.node(i, "broker,controller", ports.get(2 * i - 2), ports.get(2 * i - 1));
      kafka.set("controller.quorum.voters", String.join(",", voters));
      nodes.add(kafka);
    }
    return nodes;
  }

  /** A controller and a broker, in separate processes. */
  public static List<Kafka> apart(String version, Path directory) throws IOException {
    var ports = Ports.free(2);
    var controller = new Kafka(version, directory.resolve("controller"), ports.get(1));
    controller.node(1, "controller", 0, ports.get(1));
    var broker = new Kafka(version, directory.resolve("broker"), ports.get(0));
    broker.node(2, "broker", ports.get(0), ports.get(1));
    for (var each : List.of(controller, broker)) {
      each.set("controller.quorum.voters", "1@127.0.0.1:" + ports.get(1));
    }
    return List.of(controller, broker);
  }

  /** Brokers before 4.0 whose cluster is in the ZooKeeper at this address. */
  public static List<Kafka> withZooKeeper(String version, Path directory, int size, String address)
      throws IOException {
    var brokers = new ArrayList<Kafka>();
    for (var port : Ports.free(size)) {
      var id = brokers.size() + 1;
      var kafka = new Kafka(version, directory.resolve("broker" + id), port);
      kafka.node(id, "broker", port, 0);
      kafka
          .properties
          .keySet()
          .removeAll(List.of("process.roles", "node.id", "controller.listener.names"));
      brokers.add(kafka.set("broker.id", Integer.toString(id)).set("zookeeper.connect", address));
    }
    return brokers;
  }

  private boolean hasZooKeeper() {
    return properties.containsKey("zookeeper.connect");
  }

  private void node(int id, String roles, int brokerPort, int controllerPort) {
    var listeners = new ArrayList<String>();
    if (roles.contains("broker")) {
      listeners.add("PLAINTEXT://127.0.0.1:" + brokerPort);
      set("advertised.listeners", "PLAINTEXT://127.0.0.1:" + brokerPort);
    }
    if (roles.contains("controller")) {
      listeners.add("CONTROLLER://127.0.0.1:" + controllerPort);
    }
    set("process.roles", roles);
    set("node.id", Integer.toString(id));
    set("listeners", String.join(",", listeners));
    // Like the stock file, this has names that no listener uses.
    set(
        "listener.security.protocol.map",
        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT");
    set("controller.listener.names", "CONTROLLER");
    set("log.dirs", directory.resolve("PLANTED-data").toString());
    set("broker.rack", "PLANTED-rack");
    for (var topic : List.of("offsets.topic", "transaction.state.log")) {
      set(topic + ".num.partitions", "4");
      set(topic + ".replication.factor", "1");
    }
    set("transaction.state.log.min.isr", "1");
    set("share.coordinator.state.topic.num.partitions", "2");
    set("share.coordinator.state.topic.replication.factor", "1");
    set("share.coordinator.state.topic.min.isr", "1");
    set("group.initial.rebalance.delay.ms", "0");
  }

  /** Runs the server on a JDK other than the one under test. */
  public Kafka on(Path home) {
    jdk = home;
    return this;
  }

  public Kafka set(String property, String value) {
    properties.put(property, value);
    return this;
  }

  /** Changes the protocol of the listener for clients, which is PLAINTEXT otherwise. */
  public Kafka protocol(String name) {
    properties.replaceAll((key, value) -> value.replace("PLAINTEXT://", name + "://"));
    return this;
  }

  /** Adds a listener for clients, such as {@code SSL://127.0.0.1:9093}. */
  public Kafka alsoListening(String listener) {
    for (var key : List.of("listeners", "advertised.listeners")) {
      set(key, properties.get(key) + "," + listener);
    }
    return this;
  }

  public Kafka option(String... options) {
    jvmOptions.addAll(List.of(options));
    return this;
  }

  public Kafka variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Sets {@code rootLogger.level} in its Log4j configuration to warn. */
  public Kafka loggingWarningsOnly() {
    warningsOnly = true;
    return this;
  }

  public String bootstrap() {
    return "127.0.0.1:" + port;
  }

  /** The diagnostic log. */
  public String serverLog() throws IOException {
    return Files.readString(directory.resolve("logs/server.log"));
  }

  @Override
  public String id() {
    return "kafka";
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public void awaitUp(JavaProcess process) {
    process.awaitOnConsole(hasZooKeeper() ? "] started" : "Kafka Server started");
  }

  @Override
  public String log(JavaProcess process) throws IOException {
    return serverLog();
  }

  /** Also formats the storage. */
  @Override
  public JavaCommand command() throws IOException {
    Files.createDirectories(directory);
    var config = directory.resolve("server.properties");
    try (var file = Files.newOutputStream(config)) {
      // Escapes the backslashes of a Windows path, and letters that are not ASCII.
      var escaped = new Properties();
      escaped.putAll(properties);
      escaped.store(file, null);
    }
    if (!hasZooKeeper() && !Files.exists(directory.resolve("PLANTED-data"))) {
      format(config);
    }
    var command =
        new JavaCommand(directory)
            .on(jdk)
            .option(ENGLISH)
            .option("-Xmx300m", "-Dkafka.logs.dir=" + directory.resolve("logs"))
            .option("-Dlog4j2.configurationFile=" + logging())
            .option(jvmOptions.toArray(String[]::new))
            .main(classPath(version), "kafka.Kafka", config.toString());
    environment.forEach(command::variable);
    return command;
  }

  /** Its own classes, or those that are published in another jar. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return command.mainLine(
        line.startsWith("kafka.")
            ? classPath(version)
            : Artifacts.classPath(
                "kafka-tools", "org.apache.kafka:kafka-tools:4.3.1", "org.slf4j:slf4j-nop:1.7.36"),
        line);
  }

  private void format(Path config) throws IOException {
    var command =
        new JavaCommand(directory)
            .option(ENGLISH)
            .main(classPath(version), "kafka.tools.StorageTool")
            .argument("format", "-t", CLUSTER_ID, "-c", config.toString());
    if (standalone) {
      command.argument("--standalone");
    }
    command.succeed();
  }

  /** The broker's jars, and the logging libraries that the distribution adds. */
  public static String classPath(String version) throws IOException {
    return Artifacts.libraries(new ServerFolder("kafka"), version) + "/*";
  }

  private Path logging() throws IOException {
    var stock = new ServerFolder("kafka").config("log4j2.properties");
    return warningsOnly
        ? Files.writeString(
            directory.resolve("log4j2.properties"),
            Files.readString(stock).replace("rootLogger.level = info", "rootLogger.level = warn"))
        : stock;
  }
}
