package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Messages;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code precision=coarse}, on a real broker. */
@Tag("full")
class CoarsePrecisionIT {

  private static final List<Long> FOUR_TO_THE =
      Stream.iterate(1L, power -> power <= 1L << 40, power -> power * 4).toList();

  @TempDir Path directory;

  @Test
  void a_coarse_message_has_rounded_numbers_and_no_build_tag() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    try (var receiver = new Receiver();
        var process = kafka.start(QuickSettings.reportingTo(receiver) + ",precision=coarse");
        var clients = new KafkaClients(kafka.bootstrap())) {
      for (var i = 1; i <= 4; i++) {
        clients.createTopic("PLANTED-topic-" + i);
      }
      // Rounded from four topics with two partitions each.
      var coarse =
          receiver.awaitNext(each ->
              each.at("/topics/count").asInt() == 2
                  && each.at("/topics/localPartitionCount").asInt() == 5);
      var shown = preview(process);
      assertThat(coarse.at("/version").asString()).isEqualTo(TestedVersions.newest("kafka"));
      assertThat(coarse.has("tag")).as("a commit id").isFalse();
      assertThat(coarse.at("/uptime").asString()).isEqualTo("00:00:00");
      for (var size : List.of("coreCount", "totalMemory", "totalDiskSpace")) {
        assertThat(coarse.at("/environment/" + size).asLong()).as(size).isIn(FOUR_TO_THE);
      }
      assertThat(coarse.at("/environment/totalMemory").asLong()).isLessThanOrEqualTo(16L << 30);
      assertThat(coarse.at("/environment/totalDiskSpace").asLong()).isLessThanOrEqualTo(64L << 30);
      PrintedSchema.of("kafka").assertValid(receiver.bodies());
      // The previewed and the logged message are as coarse as the one that is sent.
      assertThat(Messages.keys(shown)).isEqualTo(Messages.keys(coarse));
      assertThat(shown.at("/environment")).isEqualTo(coarse.at("/environment"));
      assertThat(OurLines.in(kafka.serverLog()))
          .filteredOn(line -> line.endsWith("\n}"))
          .isNotEmpty()
          .noneMatch(line -> line.contains("\"tag\""))
          .allMatch(line -> line.contains("\"uptime\": \"00:00:00\""));
    }
  }

  private JsonNode preview(JavaProcess process) throws Exception {
    var pid = process.pidOfJvm();
    return Receiver.parse(AgentTool.in(directory.resolve("tool")).run("preview", pid).out());
  }
}
