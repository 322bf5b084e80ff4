package dev.usagetelemetry.it.server;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An intake and two stores at a real Kafka, as people set them up without reading the manual. */
class TopicDefaultsIT {

  private static final int NODES = 30;

  @TempDir Path directory;

  @Test
  void health_follows_the_broker_and_two_folders_never_halve_the_messages() throws Exception {
    var kafka =
        Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"))
            .set("num.partitions", "2")
            .set("log.message.timestamp.type", "LogAppendTime")
            .set("log.retention.bytes", "1073741824");
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    try (var early = CollectorJar.startIntake(directory.resolve("early"), topic)) {
      Wait.until(() -> early.log().contains("Topic telemetry cannot be written"));
      assertThat(early.isHealthy()).as("without a broker, and without a message").isFalse();
      try (var broker = kafka.start("");
          var clients = new KafkaClients(kafka.bootstrap())) {
        Wait.until("health", early::isHealthy);
        clients.createTopic("telemetry");
        try (var intake = CollectorJar.startIntake(directory.resolve("intake"), topic)) {
          Wait.until(() -> intake.log().contains("Set message.timestamp.type=CreateTime"));
          assertThat(intake.log()).contains("Set retention.bytes=-1");
          bothFoldersGetAll(intake, topic, clients);
        }
        broker.kill();
        Wait.until("an intake that notices", () -> !early.isHealthy());
      }
    }
  }

  private void bothFoldersGetAll(CollectorJar intake, String topic, KafkaClients clients)
      throws Exception {
    try (var first = CollectorJar.startStore(directory.resolve("first"), topic)) {
      try (var second = CollectorJar.startStore(directory.resolve("second"), topic)) {
        Wait.until(() ->
            Stream.of(first, second)
                .allMatch(store -> store.log().contains("give each store its own --group")));
        for (var node = 0; node < NODES; node++) {
          assertThat(intake.post("kafka", messageOfANewNode())).isEqualTo(204);
        }
        assertThat(second.stop()).isZero();
      }
      try (var second =
          CollectorJar.startStore(directory.resolve("second"), topic, "--group=second")) {
        Wait.until(() ->
            clients.isRead("telemetry", "usage-telemetry-store")
                && clients.isRead("telemetry", "second"));
        for (var store : List.of(first, second)) {
          assertThat(store.publishedNodes()).isEqualTo(NODES);
        }
      }
    }
  }
}
