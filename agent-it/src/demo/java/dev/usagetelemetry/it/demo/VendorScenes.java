package dev.usagetelemetry.it.demo;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import java.io.IOException;
import java.nio.file.Path;
import tools.jackson.databind.json.JsonMapper;

/** What a vendor gets: the page for one real broker, and for a synthetic fleet. */
final class VendorScenes {

  /** It has deprecated requests, and an advisory. */
  private static final String OLD = "3.9.1";

  private static final String SETTINGS = "first-report=PT1S,interval=PT2S,notices=true,endpoint=";

  private final Path directory;
  private final String advisories =
      "--advisories=kafka="
          + Built.target().resolveSibling("src/test/resources/demo/kafka-advisories.json");

  VendorScenes(Path directory) {
    this.directory = directory;
  }

  Scene oneBroker() throws IOException {
    var broker = new DemoBroker(OLD, directory.resolve("collected"));
    try (var collector = CollectorJar.start(directory.resolve("collector"), advisories)) {
      String story;
      try (var process = broker.kafka().command().agent(SETTINGS + collector.url()).start()) {
        broker.kafka().awaitUp(process);
        KafkaClients.sendDeprecatedRequest(broker.kafka().bootstrap());
        story =
            """

            >>> Kafka %s has an old client, and its collector knows advisories. The operator reads:
            %s
            %s
            """
                .formatted(
                    OLD,
                    broker.awaitLogged("uses a deprecated feature"),
                    broker.awaitLogged("is affected by"));
        broker.awaitLogged("\"deprecatedVersion\": true");
        collector.awaitMessages(broker.logged("Sending usage telemetry").size());
      }
      return new Scene(story, summary(collector.publish(advisories)));
    }
  }

  private static String summary(Path page) {
    var kafka = JsonMapper.shared().readTree(page.resolveSibling("figures.json")).at("/products/0");
    var used =
        kafka
            .get("deprecations")
            .valueStream()
            .filter(feature -> feature.at("/weeks/0/users").asInt(0) > 0)
            .findFirst()
            .orElseThrow();
    return """
    Kafka %s is affected by %s, and uses the deprecated feature %s.
    Its operator learned both from the log, and its vendor from this page:

        %s
    """
        .formatted(
            OLD,
            kafka.requiredAt("/exposure/advisories/0/id").asString(),
            used.required("feature").asString(),
            page.toUri());
  }

  Scene fleet() throws IOException {
    var fleet = directory.resolve("fleet");
    CollectorJar.command(fleet, "fleet", "--products=kafka", "--nodes=500", "--days=8", "--to=days")
        .succeed();
    CollectorJar.command(fleet, "publish", "--data=days", "--to=page", advisories).succeed();
    return new Scene(
        "",
        """

        The page for a synthetic fleet of 500 nodes, which hides groups of fewer than 20:

            %s
        """
            .formatted(fleet.resolve("page/index.html").toUri()));
  }
}
