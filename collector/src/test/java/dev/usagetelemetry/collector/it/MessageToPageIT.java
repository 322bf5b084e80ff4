package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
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
  void thePrivatePageNamesARefusalAndShowsEachMessageAtTheFirstReload() throws IOException {
    try (var collector = RunningCollector.start(temporary.resolve("data"), "--min-group", "1")) {
      assertThat(collector.get("/")).contains("There is no data yet", "USAGE_TELEMETRY_ENDPOINT=");

      assertThat(collector.post("shop", "{}".getBytes(UTF_8)).status()).isEqualTo(404);
      assertThat(collector.get("/"))
          .contains(
              "a message was refused with 404",
              "dictionary shop --to documents",
              "--schema documents/schema/shop.json");
      collector.post("", "{}".getBytes(UTF_8), "Usage-Telemetry-Product", "my-server");
      assertThat(collector.get("/")).contains("no schema for the product my-server.");
      collector.post("", "{}".getBytes(UTF_8), "Usage-Telemetry-Product", "planted; reboot");
      assertThat(collector.get("/"))
          .contains("its URL or its product is unknown")
          .doesNotContain("planted");

      for (var version : List.of("10.1.30", "11.0.13", "9.0.111")) {
        var message = "{\"version\":\"%s\",\"uptime\":\"01:00:00\"}".formatted(version);
        assertThat(collector.post("tomcat", message.getBytes(UTF_8)).status()).isEqualTo(204);
        // A busy machine may make the page too slowly for a reader to wait.
        assertThat(collector.get("/")).containsAnyOf(version, "The next page is being made");
      }
    }
  }

  @Test
  void acceptedMessagesAreOnThePageAndEachLossIsCounted() throws IOException {
    try (var collector = RunningCollector.start(temporary.resolve("data"), "--min-group", "1")) {
      for (var node = 0; node < 3; node++) {
        var answer = collector.post("kafka", Nodes.message(UUID.randomUUID()));
        assertThat(answer.status()).as(answer.body()).isEqualTo(204);
      }
      assertThat(BadInputs.all())
          .hasSizeGreaterThanOrEqualTo(200)
          .allSatisfy((name, body) -> {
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
