package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.CollectorJar;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Messages of real servers reach the collector's page, with nothing but the two jars. */
class CollectorIT {

  @TempDir Path directory;

  @Test
  void the_page_tells_of_a_kafka_a_tomcat_and_a_spring_boot_application() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var tomcat = new Tomcat(Run.newest("tomcat"), directory.resolve("tomcat"));
    var application =
        BuiltApplication.ofSpringBoot(
            Run.newest("spring-boot"), directory.resolve("spring-boot"), "web", "tomcat");
    try (var collector = CollectorJar.start(directory.resolve("collector"));
        var first = kafka.start(settings(collector, "kafka"));
        var second = tomcat.start(settings(collector, "tomcat"));
        var third = application.start(settings(collector, "spring-boot"))) {
      collector.awaitMessages(3);

      var figures = collector.figures();
      assertThat(figures.path("products").findValuesAsString("id"))
          .contains("kafka", "tomcat", "spring-boot");
      assertThat(versions(figures))
          .containsExactlyInAnyOrder(
              TestedVersions.newest("kafka"), tomcat.version() + ".0", application.version());
      Planted.assertNotIn(figures.toString());
      assertThat(first.isAlive() && second.isAlive() && third.isAlive()).isTrue();
    }
  }

  /** Each server sends one message, so three are all. */
  private static String settings(CollectorJar collector, String product) {
    return "first-report=PT2S,endpoint=" + collector.url() + product;
  }

  /** The version columns of each product's chart, without the one for the day. */
  private static List<String> versions(JsonNode figures) {
    return figures
        .path("products")
        .valueStream()
        .flatMap(product -> product.path("charts").valueStream())
        .filter(chart -> chart.path("id").asString().equals("versions"))
        .flatMap(chart -> chart.path("columns").valueStream().skip(1))
        .map(JsonNode::asString)
        .toList();
  }
}
