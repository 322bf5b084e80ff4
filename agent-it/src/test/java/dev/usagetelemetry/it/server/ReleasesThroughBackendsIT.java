package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One of the collector's random histories of a profile, through a real Kafka into a folder and into
 * a real OpenSearch.
 */
class ReleasesThroughBackendsIT {
  @TempDir Path directory;

  @Test
  void all_releases_are_read_back_although_the_stores_have_only_the_first_schema_or_none()
      throws Exception {
    List<JsonNode> releases;
    try (var in = getClass().getResourceAsStream("/random-history.jsonl")) {
      releases =
          new String(in.readAllBytes(), UTF_8).lines().map(JsonMapper.shared()::readTree).toList();
    }
    var schemas = schemas(releases);
    var messages =
        releases.stream().flatMap(release -> release.path("messages").valueStream()).toList();
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    var search = new OpenSearchOfMessages(directory.resolve("search"));
    var folder = directory.resolve("folder");
    try (var engine = search.launch();
        var broker = kafka.start("");
        var clients = new KafkaClients(kafka.bootstrap())) {
      for (var half : List.of(messages.subList(0, 7), messages.subList(7, messages.size()))) {
        try (var intake =
            CollectorJar.startIntake(
                Files.createTempDirectory(directory, "intake"), topic, schemas)) {
          half.forEach(
              message -> Wait.until(() -> intake.post("depot", message.toString()) == 204));
          assertThat(intake.post("depot", "{}")).isEqualTo(400);
          assertThat(intake.stop()).isZero();
        }
        Collections.reverse(Arrays.asList(schemas));
      }
      search.prepare();
      try (var files = CollectorJar.startStore(folder, topic, schemas[0]);
          var documents = search.startStore(topic)) {
        Wait.until(() -> clients.isRead("telemetry", "usage-telemetry-store"));
        Wait.until(() ->
            !documents.isAlive() || clients.isRead("telemetry", "usage-telemetry-opensearch"));
        assertThat(List.of(engine, broker, documents))
            .as(documents.err())
            .allMatch(JavaProcess::isAlive);

        var figures = Files.readString(files.publish(schemas).resolveSibling("figures.json"));
        assertThat(figures).contains("REFUSED_MESSAGES").doesNotContain("DROPPED_VALUES");
        assertThat(search.figures(schemas)).isEqualTo(figures);
      }
    }
    var rows =
        CollectorJar.command(
                directory,
                "query",
                "--min-group=1",
                "--data=" + folder.resolve("messages"),
                "SELECT to_json(depot)::VARCHAR FROM depot")
            .argument(schemas)
            .succeed()
            .out()
            .lines()
            .filter(line -> line.startsWith("{"))
            .map(JsonMapper.shared()::readTree)
            .collect(Collectors.toMap(row -> row.path("node"), row -> row));
    assertThat(rows).hasSameSizeAs(messages);
    for (var message : messages) {
      var row = rows.get(message.at("/cluster/nodeId"));
      ((ObjectNode) message)
          .remove(List.of("cluster", "uptime", "countedFor"))
          .forEachEntry((key, value) -> requireIn(row, key, value));
    }
  }

  /** The column of an earlier type has an ending. */
  private static void requireIn(JsonNode row, String name, JsonNode value) {
    if (row.propertyStream()
        .noneMatch(column ->
            column.getKey().replaceAll("_[^.]*", "").equals(name)
                && column.getValue().equals(value))) {
      assertThat(value.isObject()).as("%s is %s in %s", name, value, row).isTrue();
      value.forEachEntry((key, inner) -> requireIn(row, name + "." + key, inner));
    }
  }

  private String[] schemas(List<JsonNode> releases) throws IOException {
    var options = new ArrayList<String>();
    for (var release : releases) {
      var version = release.path("version").stringValue();
      var own = Files.createDirectory(directory.resolve(version));
      var profile =
          Files.writeString(own.resolve("depot.json"), release.path("profile").toString());
      var jar = own.resolve("telemetry.jar");
      new JavaCommand(own)
          .jar(
              Built.agent(),
              "brand",
              jar.toString(),
              "--profile=" + profile,
              "--release=" + version)
          .succeed();
      new JavaCommand(own).jar(jar, "dictionary", "depot", "--to=" + own).succeed();
      options.add("--schema=" + own.resolve("schema/depot.json"));
    }
    return options.toArray(String[]::new);
  }
}
