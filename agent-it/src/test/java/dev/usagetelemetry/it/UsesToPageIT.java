package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.Broker;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a vendor's server counts reaches the page, with nothing but its printed schema. */
@Tag("full")
class UsesToPageIT {

  @TempDir Path directory;

  @Test
  void the_page_tells_which_features_are_used_and_how_often() throws Exception {
    Broker.start(directory, Broker.USES, "true", "first-report=PT1H").close();
    var printed =
        new JavaCommand(directory)
            .jar(Built.agent(), "dictionary", "broker.json", "--format", "json-schema")
            .run();
    var schema = Files.writeString(directory.resolve("broker.schema.json"), printed.out());

    try (var collector = CollectorJar.start(directory.resolve("collector"), "--schema=" + schema);
        var broker =
            Broker.start(
                directory,
                Broker.USES,
                "true",
                "first-report=PT20S,endpoint=" + collector.url() + "broker")) {
      broker.say("million");
      collector.awaitMessages(1);

      var uses = new HashMap<String, JsonNode>();
      collector
          .figures()
          .at("/products/0/uses")
          .forEach(use -> uses.put(use.path("field").asString(), use));
      assertThat(uses)
          .containsKeys("deliveries", "protocols.Old", "protocols.Other")
          .doesNotContainKey("removed");
      assertThat(uses.get("deliveries").path("percent").asInt()).isEqualTo(100);
      // Twenty seconds are not scaled to a day, and a busy machine may not have finished by then.
      var perDay = uses.get("deliveries").path("perDay").asLong();
      assertThat(perDay).isBetween(2_000L, 1_000_000L);
      assertThat(uses.get("protocols.Other").path("perDay").asLong())
          .isCloseTo(perDay / 2, withPercentage(5));
    }
  }
}
