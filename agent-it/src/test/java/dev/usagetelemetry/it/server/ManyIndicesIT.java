package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.process.CollectorJar;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Deletes and publishes in a real OpenSearch whose indices have similar names, or are closed. */
@SuppressWarnings("try") // A server's process is only closed.
class ManyIndicesIT {

  @TempDir Path directory;

  @Test
  void a_deletion_hits_what_it_names_and_fails_if_an_index_is_closed() throws Exception {
    var search = new WholeOpenSearch(directory);
    try (var unused = search.launch()) {
      search.prepare();
      for (var product : List.of("kafka", "kafka-connect")) {
        store(search.user(), product, "2026-11", "9.9.9");
        store(search.user(), product, "2026-11", "4.4.0");
      }

      search.deleteAsDocumented("9.9.9", "9.9.9");
      search.deleteAsDocumented("totalMemory", "totalMemory");
      assertThat(messages(search))
          .containsExactlyInAnyOrder(
              "kafka 4.4.0 none", "kafka-connect 4.4.0 1024", "kafka-connect 9.9.9 1024");

      search.user().send("POST", "/telemetry-kafka-2026-11/_close");
      for (var example : List.of("receipt", "2026-11-27", "9.9.9", "totalMemory")) {
        assertThatThrownBy(() -> search.deleteAsDocumented(example, example))
            .hasMessageContainingAll("index_closed_exception", "telemetry-kafka-2026-11");
      }

      search.user().send("POST", "/telemetry-kafka-2026-11/_open");
      search.deleteAsDocumented("2026-11-27", "2026-11-27");
      assertThat(messages(search)).as("a day is deleted from all products").isEmpty();
    }
  }

  @Test
  void publish_names_each_closed_index_although_its_role_may_only_search() throws Exception {
    var search = new OpenSearchOfMessages(directory);
    try (var unused = search.launch()) {
      search.prepare();
      assertThat(indicesIn(search.publish().err())).as("without any index").isEmpty();
      var administrator = search.administrator();
      administrator.send("PUT", "/strangers-2026-10");
      for (var product : List.of("kafka", "kafka-connect", "tomcat")) {
        store(administrator, product, "2026-10", "4.3.0");
        store(administrator, product, "2026-11", "4.4.0");
      }
      assertThat(indicesIn(search.publish().err())).as("with open indices").isEmpty();

      administrator.send("POST", "/*-2026-10,telemetry-kafka-2026-11/_close");
      assertThat(indicesIn(search.publish().err()))
          .containsExactly(
              "telemetry-kafka-2026-10",
              "telemetry-kafka-2026-11",
              "telemetry-kafka-connect-2026-10",
              "telemetry-tomcat-2026-10");
      var products = JsonMapper.shared().readTree(search.figures()).path("products");
      assertThat(products.valueStream().map(product -> product.path("id").asString()))
          .containsExactlyInAnyOrder("kafka-connect", "tomcat");

      administrator.send("POST", "/telemetry-*/_close");
      assertThat(indicesIn(search.publish().err())).as("with closed indices only").hasSize(6);
    }
  }

  @Test
  void the_shard_limit_and_a_closed_index_of_the_newest_opensearch_are_named() throws Exception {
    var search =
        OpenSearch.alone(Run.of(TestedVersions.newest("opensearch")), directory)
            .with("cluster.max_shards_per_node: 2");
    var address = "opensearch:" + search.url();
    try (var process = search.command().start()) {
      search.awaitUp(process);
      store(search.user(), "tomcat", "2026-10", "11.0.9");

      var fleet =
          CollectorJar.command(
              directory, "fleet", "--nodes=3", "--products=kafka", "--to", address);
      assertThat(fleet.run().err()).contains("cluster.max_shards_per_node");

      search.user().send("POST", "/telemetry-*/_close");
      var publish = CollectorJar.command(directory, "publish", "--to=page", "--from", address);
      assertThat(indicesIn(publish.succeed().err())).containsExactly("telemetry-tomcat-2026-10");
    }
  }

  private static void store(HttpUser user, String product, String month, String version)
      throws Exception {
    user.send(
        "POST",
        "/telemetry-%s-%s/_doc?refresh=true".formatted(product, month),
        """
        {"product": "%s", "day": "%s-27", "node": "%s", "offset": 1,
          "message": {"version": "%s", "uptime": "3.01:00:00", "environment": {"totalMemory": 1024}}}
        """
            .formatted(product, month, UUID.randomUUID(), version));
  }

  /** Returns the product, the version and the memory of each document that was not emptied. */
  private static List<String> messages(WholeOpenSearch search) throws Exception {
    return JsonMapper.shared().readTree(search.documents()).findValues("_source").stream()
        .filter(document -> !document.isEmpty())
        .map(document ->
            String.join(
                " ",
                document.path("product").asString(),
                document.at("/message/version").asString(),
                document.at("/message/environment/totalMemory").asString("none")))
        .toList();
  }

  private static List<String> indicesIn(String text) {
    return Pattern.compile("\\S+-2026-\\d\\d")
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
