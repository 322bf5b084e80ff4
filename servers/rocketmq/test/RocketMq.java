package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;

/**
 * A RocketMQ process. A broker binds its replication port to all addresses, so it gets its own
 * network.
 */
abstract class RocketMq extends LoggedServer {

  final Network network;

  private RocketMq(Run run, Path directory, Network network) {
    super("rocketmq", run, directory, "");
    this.network = network;
  }

  @Override
  public Receiver receiver() throws IOException {
    return Receiver.within(network, directory());
  }

  JavaCommand run(String mainClass, Path configuration) throws IOException {
    return network
        .join(java())
        .variable("ROCKETMQ_HOME", directory().toString())
        .option("-Xmx300m", "-XX:MaxDirectMemorySize=256m", "-Duser.home=" + directory())
        .main(classPath(), mainClass, "-c", configuration.toString());
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return super.tool(command, line)
        .option("-Duser.home=" + directory())
        .variable("ROCKETMQ_HOME", directory().toString());
  }

  /** Its log does not say it. */
  @Override
  boolean isUp(JavaProcess process) {
    return process.console().contains("boot success");
  }

  /** A Logback configuration from one of its jars, with WARN instead of INFO. */
  Path warningsOnly(String module, String name) throws IOException {
    var file = files().resolve(module + "-" + version() + ".jar");
    try (var jar = new JarFile(file.toFile());
        var stock = jar.getInputStream(jar.getEntry(name))) {
      return Files.writeString(
          directory().resolve("warnings-only.xml"),
          new String(stock.readAllBytes(), UTF_8).replace("\"INFO\"", "\"WARN\""));
    }
  }

  /** A name server, which brokers register with. */
  static final class NameServer extends RocketMq {

    private final int port = Ports.free(1).get(0);
    private boolean warningsOnly;

    NameServer(Run run, Path directory) throws IOException {
      super(run, directory, Network.createIsolated(directory).orElseThrow());
    }

    String address() {
      return "127.0.0.1:" + port;
    }

    @Override
    public JavaCommand command() throws IOException {
      var command =
          run(
              "org.apache.rocketmq.namesrv.NamesrvStartup",
              configure("namesrv.conf", Map.of("port", port)));
      // Like its start script: the broker's configuration is on the class path too.
      var logging = "rmq.namesrv.logback.xml";
      return command.option(
          "-Drmq.logback.configurationFile="
              + (warningsOnly ? warningsOnly("rocketmq-namesrv", logging) : logging));
    }

    NameServer loggingWarningsOnly() {
      warningsOnly = true;
      return this;
    }

    @Override
    public String log(JavaProcess process) {
      return read("logs/rocketmqlogs/namesrv_default.log");
    }
  }

  /** A broker, by default a master without a slave. */
  static final class Broker extends RocketMq {

    private final NameServer nameServer;
    // The broker also takes the port two below, for the fast lane, and the one above.
    private final int port = Ports.free(4).get(2);
    private final List<String> settings = new ArrayList<>();

    Broker(NameServer nameServer, Path directory) {
      super(nameServer.run(), directory, nameServer.network);
      this.nameServer = nameServer;
    }

    /** Adds lines to its {@code broker.conf}. */
    Broker with(String... lines) {
      settings.addAll(List.of(lines));
      return this;
    }

    ClientProgram client() throws IOException {
      return ClientProgram.start(
          network.join(new JavaCommand(directory())).option("-Duser.home=" + directory()),
          classPath(),
          "rocketmq/RocketMqClient.java",
          nameServer.address(),
          "127.0.0.1:" + port);
    }

    @Override
    public JavaCommand command() throws IOException {
      var values =
          Map.of(
              "port",
              port,
              "replication",
              port + 1,
              "names",
              nameServer.address(),
              "settings",
              String.join("\n", settings));
      return run("org.apache.rocketmq.broker.BrokerStartup", configure("broker.conf", values));
    }

    @Override
    public String log(JavaProcess process) {
      return read("logs/rocketmqlogs/broker_default.log");
    }
  }
}
