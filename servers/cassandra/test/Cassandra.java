package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An Apache Cassandra node, with the agent that is part of it. */
final class Cassandra extends LoggedServer {

  private final String address;
  private final Ring ring;
  private final int managementPort = Ports.free(1).get(0);
  private final List<String> settings = new ArrayList<>();
  private String partitioner = "Murmur3";

  /** Ports that all nodes of a cluster share, since each has its own address. */
  private record Ring(int clients, int nodes) {

    static Ring free() {
      var ports = Ports.free(2);
      return new Ring(ports.get(0), ports.get(1));
    }
  }

  private Cassandra(Run run, Path directory, String address, Ring ring) {
    super("cassandra", run, directory, "Startup complete");
    this.address = address;
    this.ring = ring;
  }

  static Cassandra alone(Run run, Path directory) {
    return new Cassandra(run, directory, "127.0.0.1", Ring.free());
  }

  /** Nodes on 127.0.0.1 and the addresses that follow; the first is the seed. */
  static List<Cassandra> cluster(Run run, Path directory, int size) {
    var ring = Ring.free();
    var nodes = new ArrayList<Cassandra>();
    for (var i = 1; i <= size; i++) {
      nodes.add(new Cassandra(run, directory.resolve("node" + i), "127.0.0." + i, ring));
    }
    return nodes;
  }

  /** Adds lines to its {@code cassandra.yaml}. */
  Cassandra with(String... lines) {
    settings.addAll(List.of(lines));
    return this;
  }

  /** Uses the partitioner whose class name starts with this. */
  Cassandra partitionedBy(String name) {
    partitioner = name;
    return this;
  }

  /** Adds a section of options for encryption, with a key store and one more option. */
  Cassandra withKeys(String section, Path keys, String option) {
    with(section + ":", "  " + option);
    for (var store : List.of("keystore", "truststore")) {
      with("  " + store + ": " + keys, "  " + store + "_password: " + Certificate.PASSWORD);
    }
    return this;
  }

  ClientProgram client() throws IOException {
    return ClientProgram.start(
        directory(),
        Artifacts.classPath("cassandra-driver", "org.apache.cassandra:java-driver-core:4.19.0"),
        "cassandra/CassandraUser.java",
        address,
        Integer.toString(ring.clients()));
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration =
        configure(
            "cassandra.yaml",
            Map.of(
                "address", address,
                "clients", ring.clients(),
                "nodes", ring.nodes(),
                "partitioner", partitioner,
                "settings", String.join("\n", settings)));
    return java()
        .option("-javaagent:" + jamm(), "-Xmx400m")
        .option("-Djava.security.manager=allow", "-Djava.net.preferIPv4Stack=true")
        .option("-Dcassandra.config=" + configuration.toUri())
        .option("-Dcassandra.storagedir=" + directory().resolve("PLANTED-data"))
        .option("-Dcassandra.logdir=" + directory())
        .option("-Dlogback.configurationFile=" + resource("logback.xml"))
        .option("-Dcassandra.jmx.local.port=" + managementPort)
        // As with "cassandra -f": without it Cassandra closes its console.
        .option("-Dcassandra-foreground=yes")
        .option("-Dcassandra.ring_delay_ms=5000", "-Dcassandra.superuser_setup_delay_ms=0")
        .option("-Dcassandra.skip_wait_for_gossip_to_settle=0")
        .option("-Dcassandra.consistent.rangemovement=false")
        .main(classPath(), "org.apache.cassandra.service.CassandraDaemon");
  }

  /** A command of nodetool, connected to this node. */
  @Override
  public JavaCommand tool(JavaCommand command, String words) throws IOException {
    return withStockOptions(command)
        .option("-Dlogback.configurationFile=logback-tools.xml")
        .mainLine(
            classPath(),
            "org.apache.cassandra.tools.NodeTool -h 127.0.0.1 -p " + managementPort + " " + words);
  }

  private Path jamm() throws IOException {
    try (var files = Files.list(files())) {
      return files
          .filter(jar -> jar.getFileName().toString().startsWith("jamm-"))
          .findFirst()
          .orElseThrow();
    }
  }
}
