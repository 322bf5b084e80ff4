package dev.usagetelemetry.it.server;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Stores with a port, at a real Kafka, and a real Prometheus with the recipe's rules. */
class WatchedStoreIT {

  private static final String PASSWORD = "s3cret";

  @TempDir Path directory;

  private final int prometheusPort = Ports.free(1).get(0);

  @Test
  void a_store_serves_its_page_and_prometheus_tells_of_a_loss_a_delay_and_a_stop()
      throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    var noOpenSearch = "--to=opensearch:http://127.0.0.1:" + Ports.free(1).get(0);
    try (var broker = kafka.start("");
        var clients = new KafkaClients(kafka.bootstrap());
        var intake = start("intake", "--own-fleet", "--to", topic);
        var files = start("store", "--own-fleet", "--from", topic, "--data=messages");
        var documents = start("store", "--from", topic, noOpenSearch);
        var prometheus = startPrometheus(intake, files, documents)) {
      Wait.until(() -> files.log().contains("the topic telemetry does not exist"));
      assertThat(files.isHealthy()).as("without its topic").isFalse();
      // This would fail if a store had created the topic.
      clients.createTopic("telemetry");
      Wait.until("three targets", () -> ask("up == 1").size() == 3);
      Wait.until("health", files::isHealthy);
      // Before Prometheus's first scrape, the collector counts as absent.
      Wait.patiently("no alert").untilAsserted(() -> assertThat(firing()).isEmpty());

      assertThat(intake.post("kafka", messageOfANewNode(), "Usage-Telemetry-Service", "checkout"))
          .isEqualTo(204);
      assertThat(intake.post("kafka", "{\"version\":")).isEqualTo(400);
      Wait.until(() -> clients.isRead("telemetry", "usage-telemetry-store"));
      assertThat(page(files, "wrong").statusCode()).isEqualTo(401);
      assertThat(page(files, PASSWORD).body()).as("today's services").contains("checkout");
      assertThat(files.post("kafka", messageOfANewNode())).isEqualTo(401);
      assertThat(page(documents, PASSWORD).statusCode()).isEqualTo(404);

      awaitOnly(
          alert("CollectorRefusesMessages", intake), alert("CollectorStoreIsBehind", documents));
      assertThat(documents.isHealthy()).isFalse();

      documents.kill();
      broker.kill();
      awaitOnly(
          alert("CollectorRefusesMessages", intake),
          alert("CollectorIsDown", documents),
          alert("CollectorStoreIsBehind", files));
      assertThat(files.isHealthy()).isFalse();
      assertThat(prometheus.isAlive()).isTrue();
    }
  }

  @Test
  void a_new_folder_says_what_the_topic_no_longer_has() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    try (var broker = kafka.start("");
        var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()));
        var clients = new KafkaClients(kafka.bootstrap());
        var intake = CollectorJar.startIntake(directory, topic)) {
      for (var node = 0; node < 5; node++) {
        var message = messageOfANewNode();
        Wait.until(() -> intake.post("kafka", message) == 204);
      }
      admin
          .deleteRecords(
              Map.of(new TopicPartition("telemetry", 0), RecordsToDelete.beforeOffset(3)))
          .all()
          .get();

      try (var store = CollectorJar.startStore(directory, topic)) {
        Wait.until(() -> !broker.isAlive() || clients.isRead("telemetry", "usage-telemetry-store"));
        assertThat(store.log()).containsOnlyOnce("The topic no longer has 3 messages");
        assertThat(
                JsonMapper.shared()
                    .readTree(store.publish().resolveSibling("figures.json"))
                    .at("/products/0/nodes")
                    .asInt())
            .isEqualTo(2);
      }
    }
  }

  private CollectorJar start(String... words) throws IOException {
    return CollectorJar.listening(
        CollectorJar.command(directory, words)
            .argument("--port=0")
            .variable("COLLECTOR_PAGE_PASSWORD", PASSWORD),
        directory);
  }

  /** The rules fire at once, in place of after five minutes. */
  private JavaProcess startPrometheus(CollectorJar... targets) throws IOException {
    var rules = Files.readString(Built.documents().resolve("recipes/alerts.yml"));
    Files.writeString(directory.resolve("alerts.yml"), rules.replace("for: 5m", "for: 0s"));
    Files.writeString(
        directory.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 2s, evaluation_interval: 2s}
        rule_files: [alerts.yml]
        scrape_configs:
          - {job_name: collector, basic_auth: {username: any, password: %s}, static_configs: [{targets: [%s]}]}
        """
            .formatted(
                PASSWORD,
                Stream.of(targets).map(each -> "'" + instance(each) + "'").collect(joining(", "))));
    return new JavaCommand(directory)
        .program(
            Path.of("prometheus"),
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=tsdb",
            "--web.listen-address=127.0.0.1:" + prometheusPort)
        .start();
  }

  private static String instance(CollectorJar collector) {
    return URI.create(collector.url()).getAuthority();
  }

  private static String alert(String name, CollectorJar of) {
    return name + " " + instance(of);
  }

  private void awaitOnly(String... alerts) {
    Wait.patiently("alerts").untilAsserted(() -> assertThat(firing()).containsOnly(alerts));
  }

  private List<String> firing() throws Exception {
    return ask("ALERTS{alertstate='firing'}")
        .valueStream()
        .map(each ->
            each.at("/metric/alertname").asString() + " " + each.at("/metric/instance").asString())
        .toList();
  }

  private JsonNode ask(String query) throws Exception {
    var prometheus = new HttpUser("http://127.0.0.1:" + prometheusPort);
    Wait.until("Prometheus", () -> prometheus.isServed("/-/ready"));
    return JsonMapper.shared()
        .readTree(prometheus.send("GET", "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8)))
        .at("/data/result");
  }

  private static HttpResponse<String> page(CollectorJar collector, String password)
      throws Exception {
    var credentials = Base64.getEncoder().encodeToString(("any:" + password).getBytes(UTF_8));
    var request =
        HttpRequest.newBuilder(URI.create(collector.url()))
            .header("Authorization", "Basic " + credentials);
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
