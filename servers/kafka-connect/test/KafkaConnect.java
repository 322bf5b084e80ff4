package dev.usagetelemetry.it.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A Kafka Connect worker, in a group or standalone. */
final class KafkaConnect extends LoggedServer {

  private final String program;
  private final int port = Ports.free(1).get(0);
  private final Map<String, String> configuration = new LinkedHashMap<>();

  private KafkaConnect(Run run, Path directory, String program, String bootstrap) {
    super("kafka-connect", run, directory, "Kafka Connect started");
    this.program = program;
    configuration.put("bootstrap.servers", bootstrap);
    configuration.put("listeners", "http://127.0.0.1:" + port);
    configuration.put("client.id", "PLANTED-client");
    for (var what : List.of("key", "value")) {
      configuration.put(what + ".converter", "org.apache.kafka.connect.storage.StringConverter");
    }
  }

  /**
   * A worker that is the first in its group.
   *
   * @param bootstrap address of the broker that stores their shared data
   */
  static KafkaConnect distributed(Run run, Path directory, String bootstrap) {
    var worker = new KafkaConnect(run, directory, "ConnectDistributed", bootstrap);
    worker.join("PLANTED-group-" + worker.port);
    return worker;
  }

  /** Another worker in the same group. */
  KafkaConnect sibling(Path directory) {
    var bootstrap = configuration.get("bootstrap.servers");
    var worker = new KafkaConnect(run(), directory, program, bootstrap);
    worker.join(configuration.get("group.id"));
    return worker;
  }

  private void join(String group) {
    configuration.put("group.id", group);
    configuration.put("plugin.path", directory().resolve("PLANTED-plugins").toString());
    configuration.put("session.timeout.ms", "6000");
    configuration.put("heartbeat.interval.ms", "1000");
    configuration.put("scheduled.rebalance.max.delay.ms", "0");
    for (var what : List.of("config", "offset", "status")) {
      configuration.put(what + ".storage.topic", group + "-" + what);
      configuration.put(what + ".storage.replication.factor", "1");
    }
    for (var what : List.of("offset", "status")) {
      configuration.put(what + ".storage.partitions", "1");
    }
  }

  /** A standalone worker, which stores its offsets in a file. */
  static KafkaConnect standalone(Run run, Path directory, String bootstrap) {
    var worker = new KafkaConnect(run, directory, "ConnectStandalone", bootstrap);
    worker.configuration.put(
        "offset.storage.file.filename", directory.resolve("PLANTED-offsets").toString());
    return worker;
  }

  KafkaConnect with(String key, String value) {
    configuration.put(key, value);
    return this;
  }

  /** Serves its REST interface with TLS. Kafka accepts the scheme in any letter case. */
  KafkaConnect withHttps(Path keys) {
    return with("listeners", "HTTPS://127.0.0.1:" + port)
        .with("listeners.https.ssl.keystore.location", keys.toString())
        .with("listeners.https.ssl.keystore.password", Certificate.PASSWORD);
  }

  @Override
  public JavaCommand command() throws IOException {
    if (configuration.containsKey("plugin.path")) {
      install();
    }
    var file = Files.createDirectories(directory()).resolve("worker.properties");
    Files.write(file, configuration.entrySet().stream().map(Object::toString).toList());
    return java(TO_FILE_AND_CONSOLE)
        .option("-Xmx256m")
        .main(classPath(), "org.apache.kafka.connect.cli." + program, file.toString());
  }

  /** Compiles a user's own connector into the worker's folder for plug-ins. */
  private void install() throws IOException {
    ClientSources.compile(
        run().jdk(),
        classPath(),
        "kafka-connect/PlantedSource.java",
        directory().resolve("PLANTED-plugins/PLANTED-plugin"));
  }

  /** Creates a connector that reads a file line by line. */
  void createFileSource(String name) throws Exception {
    var file = Files.writeString(directory().resolve("PLANTED-lines"), "PLANTED-line\n");
    request(
        "PUT",
        "connectors/" + name + "/config",
        """
        {"connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
         "tasks.max": "1", "topic": "PLANTED-topic", "file": "%s"}
        """
            .formatted(file));
  }

  /** Creates a user's own connector with two tasks. */
  void createPlantedSource(String name) throws Exception {
    request(
        "PUT",
        "connectors/" + name + "/config",
        """
        {"connector.class": "com.example.connect.PlantedSource", "tasks.max": "2"}
        """);
  }

  void pause(String name) throws Exception {
    request("PUT", "connectors/" + name + "/pause", "");
  }

  void delete(String name) throws Exception {
    request("DELETE", "connectors/" + name, "");
  }

  /** Retries as long as the worker answers with a conflict, since its group is forming again. */
  private void request(String method, String path, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body))
            .build();
    var client = HttpClient.newHttpClient();
    var answer =
        Wait.patiently("a group that has formed")
            .pollInterval(500, MILLISECONDS)
            .until(
                () -> client.send(request, BodyHandlers.ofString()),
                each -> each.statusCode() != 409);
    if (answer.statusCode() >= 300) {
      throw new IOException(path + ": " + answer.statusCode() + " " + answer.body());
    }
  }
}
