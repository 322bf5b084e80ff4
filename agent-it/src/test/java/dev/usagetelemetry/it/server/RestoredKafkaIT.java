package dev.usagetelemetry.it.server;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Kafka comes back from a snapshot, and gives new messages offsets that a store has read.
 */
class RestoredKafkaIT {

  @TempDir Path directory;

  private Kafka kafka;
  private String topic;
  private int acknowledged;

  @Test
  void a_store_skips_no_message_that_arrives_after_the_restore() throws Exception {
    kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    try (var broker = kafka.start("")) {
      sendAndStore(5);
      shell("cp -a kafka/PLANTED-data snapshot");
      sendAndStore(15);
      broker.terminate();
    }

    // The store sees the shorter topic, and pauses while the topic grows past its old position.
    shell("rm -r kafka/PLANTED-data && cp -a snapshot kafka/PLANTED-data");
    try (var broker = kafka.start("")) {
      assertThat(sendAndStore(2)).contains("has lost messages that were read from it");
      assertThat(sendAndStore(20)).doesNotContain("has lost messages");
      broker.terminate();
    }

    // The topic grows past the position before the store sees it.
    shell("rm -r kafka/PLANTED-data && cp -a snapshot kafka/PLANTED-data");
    try (var broker = kafka.start("")) {
      sendAndStore(30);
      broker.terminate();
    }
  }

  /** Sends messages while no store runs, and lets a store catch up. Returns the store's log. */
  private String sendAndStore(int messages) throws Exception {
    try (var intake = CollectorJar.startIntake(directory.resolve("intake"), topic)) {
      for (var sent = 0; sent < messages; sent++) {
        var message = messageOfANewNode();
        Wait.until(() -> intake.post("kafka", message) == 204);
        acknowledged++;
      }
    }
    try (var clients = new KafkaClients(kafka.bootstrap());
        var store = CollectorJar.startStore(directory.resolve("store"), topic)) {
      Wait.until(() -> clients.isRead("telemetry", "usage-telemetry-store"));
      assertThat(store.publishedNodes()).isEqualTo(acknowledged);
      return store.log();
    }
  }

  private void shell(String line) throws Exception {
    new JavaCommand(directory).program(Path.of("/bin/sh"), "-c", line).succeed();
  }
}
