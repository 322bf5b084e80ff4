package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * An ActiveMQ Classic broker, from its jars or from the distribution with a configuration in XML.
 */
final class ActiveMq extends LoggedServer {

  /** The version whose distribution is published. */
  static final String DISTRIBUTED = "5.18.3";

  private final Path store;
  private final String name;
  private final String network;
  private final List<Integer> ports = Ports.free(2);
  private List<String> connectors = List.of("tcp://127.0.0.1:PORT", "stomp://127.0.0.1:PORT");
  private String attributes = "";
  private String elements = "";
  private boolean ownLogin;

  private ActiveMq(Run run, Path directory, Path store, String name, String network) {
    super("activemq", run, directory, "For help or more information please see");
    this.store = store;
    this.name = name;
    this.network = network;
  }

  static ActiveMq alone(Run run, Path directory) {
    return withStore(directory.resolve("PLANTED-data"), run, directory);
  }

  /** One of several brokers that want the same store. */
  static ActiveMq withStore(Path store, Run run, Path directory) {
    return new ActiveMq(run, directory, store, "PLANTED-broker", "");
  }

  /** A broker that forwards messages to this one. */
  ActiveMq connected(Path directory) {
    var network = ",network:static:(tcp://127.0.0.1:" + ports.get(0) + ")";
    var data = directory.resolve("PLANTED-data");
    return new ActiveMq(run(), directory, data, "PLANTED-connected", network);
  }

  /** A broker from the distribution, with one bridge to this broker for both directions. */
  ActiveMq duplexSpoke(Path directory) {
    var data = directory.resolve("PLANTED-data");
    var bridge =
        "<networkConnector uri='static:(tcp://127.0.0.1:%s)' duplex='true'/>"
            .formatted(ports.get(0));
    return new ActiveMq(Run.of(DISTRIBUTED), directory, data, "PLANTED-spoke", "")
        .with("", "<networkConnectors>" + bridge + "</networkConnectors>");
  }

  /** Replaces the one or two connectors of the distribution; each gets a port for PORT. */
  ActiveMq listeningOn(String... uris) {
    connectors = List.of(uris);
    return this;
  }

  /** Sets further attributes and children of the element {@code broker} of the distribution. */
  ActiveMq with(String attributes, String elements) {
    this.attributes = attributes;
    this.elements = elements;
    return this;
  }

  /** Runs the program {@code OwnLogin} with the broker's jars. */
  ActiveMq embeddedWithOwnLogin() {
    ownLogin = true;
    return this;
  }

  /** Asks the first connector for a web socket, and returns the protocol that it agrees to. */
  String webSocketFor(String protocol) {
    var socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .subprotocols(protocol)
            .buildAsync(URI.create("ws://127.0.0.1:" + ports.get(0)), new WebSocket.Listener() {})
            .join();
    socket.abort();
    return socket.getSubprotocol();
  }

  Stomp client() throws IOException {
    return new Stomp(ports.get(1), "PLANTED-client");
  }

  @Override
  public JavaCommand command() throws IOException {
    Files.createDirectories(directory());
    var command =
        java(TO_FILE_AND_CONSOLE)
            .option("-Xmx200m", "-Dactivemq.base=" + directory())
            .option("-Dactivemq.data=" + directory());
    if (ownLogin) {
      var program = Built.source("activemq/OwnLogin.java").toString();
      return command.main(classPath(), program, ports.get(0).toString(), ports.get(1).toString());
    }
    return version().equals(DISTRIBUTED) ? fromDistribution(command) : fromJars(command);
  }

  private JavaCommand fromJars(JavaCommand command) throws IOException {
    return command
        .option("-Dactivemq.home=" + directory())
        .main(
            classPath(),
            "org.apache.activemq.console.command.ShellCommand",
            "start",
            "broker:(tcp://127.0.0.1:%s,stomp://127.0.0.1:%s%s)/%s?dataDirectory=%s"
                .formatted(ports.get(0), ports.get(1), network, name, store));
  }

  /** As its own script does. The distribution's jar creates a class loader for all others. */
  private JavaCommand fromDistribution(JavaCommand command) throws IOException {
    var home =
        Artifacts.distribution(
            "org.apache.activemq", "apache-activemq", DISTRIBUTED, "tar.gz", "bin");
    var transports = new StringBuilder();
    for (var i = 0; i < connectors.size(); i++) {
      var uri = connectors.get(i).replace("PORT", ports.get(i).toString());
      transports.append("<transportConnector name='PLANTED-%s' uri='%s'/>".formatted(i, uri));
    }
    var file =
        configure(
            "activemq.xml",
            Map.of(
                "name", name,
                "store", store,
                "connectors", transports,
                "attributes", attributes,
                "elements", elements));
    return command
        .option("-Dactivemq.home=" + home, "-Dactivemq.conf=" + directory())
        .jar(home.resolve("bin/activemq.jar"), "start", "xbean:" + file.toUri());
  }
}
