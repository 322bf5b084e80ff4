package dev.usagetelemetry.it.server;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Two intakes, a real Kafka, a folder and a real OpenSearch. One of each kind fails. */
class ScaleOutIT {

  private static final int AT_A_TIME = 40;
  private static final int FLEET = 200;

  /** The last line of the fleet's output, if every message was accepted. */
  private static final Pattern TAKEN = Pattern.compile("\\{204=(\\d+)}\\n$");

  @TempDir Path directory;
  private int nodes;

  @Test
  void what_was_answered_204_is_told_once_and_the_same_by_a_folder_and_by_opensearch()
      throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    var search = new OpenSearchOfMessages(directory.resolve("search"));
    var folder = directory.resolve("folder");
    try (var engine = search.launch();
        var broker = kafka.start("");
        var first = CollectorJar.startIntake(directory.resolve("first"), topic);
        var second = CollectorJar.startIntake(directory.resolve("second"), topic, "--own-fleet");
        var files = CollectorJar.startStore(folder, topic)) {
      sendFleet(first);
      files.kill();
      search.prepare();
      try (var documents = search.startStore(topic)) {
        send(first, second);
        engine.kill();
        send(first, second);
        first.kill();
        send(first, second);
        broker.kill();
        assertThat(second.post("kafka", messageOfANewNode())).as("without a broker").isEqualTo(503);

        try (var engineAgain = search.launch();
            var brokerAgain = kafka.start("");
            var filesAgain = CollectorJar.startStore(folder, topic);
            var clients = new KafkaClients(kafka.bootstrap())) {
          send(first, second);
          awaitRead(clients, "usage-telemetry-store");
          awaitRead(clients, "usage-telemetry-opensearch");

          var figures = Files.readString(filesAgain.publish().resolveSibling("figures.json"));
          assertThat(nodes(JsonMapper.shared().readTree(figures))).isEqualTo(nodes);
          assertThat(search.figures()).isEqualTo(figures);
          assertThat(search.canRead("publish", "/telemetry-*/_search")).isTrue();
          assertThat(search.canRead("store", "/telemetry-*/_search")).isFalse();
          assertThat(List.of(engineAgain, brokerAgain, documents)).allMatch(each -> each.isAlive());

          try (var store = CollectorJar.startStore(folder, topic)) {
            labelAndDelete(second, store, search, clients);
          }
        }
      }
    }
  }

  /**
   * A label reaches both stores, a folder loses a version while it is filled, and the manual's
   * queries fit OpenSearch's documents.
   */
  private void labelAndDelete(
      CollectorJar intake, CollectorJar store, OpenSearchOfMessages search, KafkaClients clients)
      throws Exception {
    var receipt = "5f2b1c1e-6a0f-4a57-9d43-0c8f5b1f7f10";
    for (var message :
        List.of(
            "{\"version\":\"9.9.9\"}",
            "{\"version\":\"4.4.0\",\"receipt\":\"" + receipt + "\"}",
            "{\"version\":\"4.4.0\",\"environment\":{\"totalMemory\":1024}}")) {
      assertThat(intake.post("kafka", message, "Usage-Telemetry-Service", "checkout"))
          .isEqualTo(204);
    }
    awaitRead(clients, "usage-telemetry-store");
    var delete =
        CollectorJar.command(
            directory,
            "delete",
            "--data=folder/messages",
            "--product=kafka",
            "--version=9.9.9",
            "--yes");
    assertThat(delete.succeed().out()).contains("Deleted 1 message");
    send(intake, intake);
    awaitRead(clients, "usage-telemetry-store");
    awaitRead(clients, "usage-telemetry-opensearch");
    assertThat(store.publish("--own-fleet").resolveSibling("figures.json"))
        .content()
        .contains("checkout")
        .doesNotContain("9.9.9");

    assertThat(search.documents("kafka")).contains("checkout");
    assertThat(search.selectedForDeletion())
        .satisfiesExactly(
            byReceipt -> assertThat(byReceipt).isOne(),
            byDay -> assertThat(byDay).isGreaterThanOrEqualTo(nodes),
            byVersion -> assertThat(byVersion).isOne(),
            byField -> assertThat(byField).isGreaterThanOrEqualTo(3 * AT_A_TIME));
  }

  /** Sends messages of a product without ids, each of which counts as a node. */
  private void sendFleet(CollectorJar intake) throws Exception {
    var sent =
        CollectorJar.command(directory, "fleet", "--nodes=" + FLEET, "--days=1")
            .argument("--products=tomcat", "--to", intake.url())
            .run();
    var taken = TAKEN.matcher(sent.out());
    assertThat(taken.find()).as(sent.out()).isTrue();
    nodes += Integer.parseInt(taken.group(1));
  }

  /** Sends each message until one of the intakes answers 204, as a load balancer would. */
  private void send(CollectorJar first, CollectorJar second) {
    for (var sent = 0; sent < AT_A_TIME; sent++) {
      var message = messageOfANewNode();
      Wait.until(() ->
          List.of(first, second).stream().anyMatch(intake -> intake.post("kafka", message) == 204));
      nodes++;
      if (sent % 8 == 0) {
        // Repeats a message: the last one of a day counts, and each node only once.
        Wait.until(() -> second.post("kafka", message) == 204);
      }
    }
  }

  private static void awaitRead(KafkaClients clients, String group) {
    Wait.until(() -> clients.isRead("telemetry", group));
  }

  private static int nodes(JsonNode figures) {
    return figures
        .path("products")
        .valueStream()
        .mapToInt(product -> product.path("nodes").asInt())
        .sum();
  }
}
