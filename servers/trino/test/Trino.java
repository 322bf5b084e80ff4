package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Trino coordinator or worker. Needs a newer JDK than the tests. */
final class Trino extends LoggedServer {

  private final int port = Ports.free(1).get(0);
  private final String coordinator;
  private final boolean coordinates;
  private final List<String> settings = new ArrayList<>();

  private Trino(Run run, Path directory, String coordinator) throws IOException {
    super("trino", run.within(25, 25), directory, "======== SERVER STARTED ========");
    this.coordinates = coordinator.isEmpty();
    this.coordinator = coordinates ? "http://127.0.0.1:" + port : coordinator;
  }

  static Trino coordinator(Run run, Path directory) throws IOException {
    return new Trino(run, directory, "");
  }

  Trino worker(Path directory) throws IOException {
    return new Trino(run(), directory, coordinator);
  }

  /** Adds settings, each as {@code key=value}. */
  Trino with(String... more) {
    settings.addAll(List.of(more));
    return this;
  }

  @Override
  public JavaCommand command() throws IOException {
    installMemoryConnector();
    configure("etc/catalog/planted_catalog.properties", Map.of());
    configure("etc/access-control.properties", Map.of());
    var file =
        configure(
            "etc/config.properties",
            Map.of(
                "coordinates",
                coordinates,
                "coordinator",
                coordinator,
                "port",
                port,
                "settings",
                String.join("\n", settings),
                "id",
                UUID.randomUUID()));
    return java()
        .option("-Xmx700m", "-Dconfig=" + file, "-Djdk.attach.allowAttachSelf=true")
        .option("--add-modules=jdk.incubator.vector", "--enable-native-access=ALL-UNNAMED")
        .option("--sun-misc-unsafe-memory-access=allow")
        .main(classPath() + ":" + main(), "TrinoMain", version());
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    // The client has a version of its own here: it talks to no server.
    var client = Artifacts.classPath("trino-cli", "io.trino:trino-cli:476:executable");
    return command.on(run().jdk()).mainLine(client, "io.trino.cli.Trino " + line);
  }

  private Path main() throws IOException {
    return ClientSources.compile(
        run().jdk(), classPath(), "trino/TrinoMain.java", directory().resolve("main"));
  }

  /** As in the distribution: a folder of jars, one of which names the plugin. */
  private void installMemoryConnector() throws IOException {
    var folder = Files.createDirectories(directory().resolve("PLANTED-plugins/memory"));
    var jars = Artifacts.folder("trino-memory-" + version(), "io.trino:trino-memory:" + version());
    try (var all = Files.list(jars)) {
      for (var jar : all.toList()) {
        Files.copy(jar, folder.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    try (var services =
        new JarOutputStream(Files.newOutputStream(folder.resolve("services.jar")))) {
      services.putNextEntry(new JarEntry("META-INF/services/io.trino.spi.Plugin"));
      services.write("io.trino.plugin.memory.MemoryPlugin\n".getBytes(UTF_8));
      services.closeEntry();
    }
  }

  /** Asks this node to change its state, such as to {@code DRAINING}. */
  void enter(String state) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/info/state"))
            .header("X-Trino-User", "PLANTED-user")
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString('"' + state + '"'))
            .build();
    var answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  /** Runs a statement to its end over the protocol of Trino's clients. */
  void run(String statement) throws Exception {
    var client = HttpClient.newHttpClient();
    var next =
        HttpRequest.newBuilder(URI.create(coordinator + "/v1/statement"))
            .header("X-Trino-User", "PLANTED-user")
            .POST(BodyPublishers.ofString(statement))
            .build();
    while (true) {
      var answer = JsonMapper.shared().readTree(client.send(next, BodyHandlers.ofString()).body());
      JsonNode failure = answer.get("error");
      if (failure != null) {
        throw new IOException(statement + ": " + failure);
      }
      if (!answer.has("nextUri")) {
        return;
      }
      next = HttpRequest.newBuilder(URI.create(answer.get("nextUri").asString())).build();
    }
  }
}
