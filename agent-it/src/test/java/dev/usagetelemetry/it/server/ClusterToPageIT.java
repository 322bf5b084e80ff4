package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Kafka cluster of three is three nodes and one installation, in each format. */
class ClusterToPageIT {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "json, kafka, precision=exact",
    "otlp, v1/logs, precision=exact",
    "cloudevents, '', precision=exact",
    "json, kafka, privacy=strict"
  })
  void three_nodes_are_one_installation(String format, String path, String privacy)
      throws Exception {
    var brokers = new ArrayList<JavaProcess>();
    try (var collector = CollectorJar.start(directory.resolve("collector"))) {
      // One message each, when all have joined.
      var settings =
          "first-report=PT15S,%s,format=%s,endpoint=%s"
              .formatted(privacy, format, collector.url() + path);
      var nodes = Kafka.quorum(TestedVersions.newest("kafka"), directory, 3);
      // Formats all before one starts: a broker ends if it has no quorum within a minute.
      var commands = new ArrayList<JavaCommand>();
      for (var node : nodes) {
        commands.add(node.command().agent(settings));
      }
      for (var command : commands) {
        brokers.add(command.start());
      }
      for (var i = 0; i < nodes.size(); i++) {
        nodes.get(i).awaitUp(brokers.get(i));
      }
      collector.awaitMessages(3);

      var kafka = collector.figures().at("/products/0");
      assertThat(kafka.path("nodes").asInt()).isEqualTo(3);
      var installations = kafka.at("/headlines/0");
      assertThat(installations.path("id").asString()).isEqualTo("installations");
      assertThat(installations.path("number").asInt()).isOne();
      assertThat(installations.path("atMost").asInt(1))
          .as("a rounded size of 2 allows 1.5")
          .isEqualTo(privacy.endsWith("strict") ? 2 : 1);
      Planted.assertNotIn(kafka.toString());
      assertThat(Files.readString(collector.publish()))
          .containsPattern("data-headline=\"installations\"><b>1( to 2)?</b> installation");
    } finally {
      brokers.forEach(JavaProcess::close);
    }
  }
}
