package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.intake.BadInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Follows messages through the built jar, from the request to the page. */
class MessageToPageIT {

  @TempDir Path temporary;

  @Test
  void acceptedMessagesAreOnThePageAndEachLossIsCounted() throws IOException {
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
                var isMessage = BadInputs.isMessage(name);
                assertThat(answer.status()).as(name).isEqualTo(isMessage ? 204 : 400);
                assertThat(answer.body()).as(name).matches(isMessage ? "" : "[ -~]{3,120}\n");
              });
      for (var path : List.of("planted", "planted/too")) {
        assertThat(collector.post(path, Nodes.message(UUID.randomUUID())).status()).isEqualTo(404);
      }
      var stored = BadInputs.all().keySet().stream().filter(BadInputs::isMessage).count();
      assertThat(collector.get("/metrics"))
          .contains(
              "telemetry_values_dropped_total{product=\"kafka\",reason=\"unknown-value\"} "
                  + stored,
              "telemetry_messages_refused_total{product=\"kafka\",reason=\"invalid\"} "
                  + (BadInputs.all().size() - stored),
              "telemetry_messages_refused_total{product=\"unknown\",reason=\"unknown-product\"} 2")
          .doesNotContain("planted", "passwd");
      assertThat(collector.log())
          .containsOnlyOnce("was refused with 400")
          .containsOnlyOnce("was refused with 404")
          .containsOnlyOnce("that no schema lists")
          .doesNotContain("ERROR", "Exception", "planted", "passwd");

      var kafka = JsonMapper.shared().readTree(collector.get("/figures.json")).at("/products/0");
      assertThat(kafka.path("id").stringValue()).isEqualTo("kafka");
      assertThat(kafka.path("nodes").intValue()).as("with the node of all bad values").isEqualTo(4);
      assertThat(collector.get("/")).contains("Apache Kafka");
    }
  }
}
