package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.intake.BadInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Follows messages through the built jar, from the request to the page. */
class MessageToPageIT {

  @TempDir Path temporary;

  @Test
  void acceptedMessagesAreOnThePageAndEachBadOneIs400WithOneReason() throws IOException {
    try (var collector = RunningCollector.start(temporary.resolve("data"), "--min-group", "1")) {
      for (var node = 0; node < 3; node++) {
        var answer = collector.post("kafka", Nodes.message(UUID.randomUUID()));
        assertThat(answer.status()).as(answer.body()).isEqualTo(204);
      }
      assertThat(BadInputs.all())
          .hasSizeGreaterThanOrEqualTo(200)
          .allSatisfy(
              (name, body) -> {
                var answer = collector.post("kafka", body);
                assertThat(answer.status()).as(name).isEqualTo(400);
                assertThat(answer.body()).as(name).matches("[ -~]{3,120}\n");
              });
      assertThat(collector.log()).doesNotContain("ERROR", "Exception");

      var kafka = JsonMapper.shared().readTree(collector.get("/figures.json")).at("/products/0");
      assertThat(kafka.path("id").stringValue()).isEqualTo("kafka");
      assertThat(kafka.path("nodes").intValue()).isEqualTo(3);
      assertThat(collector.get("/")).contains("Apache Kafka");
    }
  }
}
