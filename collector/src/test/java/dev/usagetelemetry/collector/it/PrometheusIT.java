package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.server.Access;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The dashboard's queries have answers in a real Prometheus that has only just started, with the
 * manual's configuration and the page's password.
 */
@Tag("full")
class PrometheusIT {

  private static final int DAYS = 9;

  @TempDir Path temporary;

  private String address = "";

  @Test
  void every_panel_has_data_after_the_first_scrapes() throws Exception {
    var data = temporary.resolve("data");
    var schema = "--schema=" + JobMq.SCHEMA;
    RunningCollector.command("fleet", "--nodes=2400", "--days=" + DAYS, schema, "--to=" + data);
    try (var collector =
        RunningCollector.start(List.of(Access.PASSWORD + "=s3cret"), data, schema)) {
      var prometheus = start(collector);
      try {
        await()
            .atMost(Duration.ofMinutes(3))
            .ignoreExceptions()
            .until(() -> !ask("usage_telemetry_nodes").isEmpty());

        for (var panel :
            JsonMapper.shared().readTree(Path.of("../docs/grafana.json")).path("panels")) {
          var target = panel.at("/targets/0");
          var query =
              target
                  .path("expr")
                  .stringValue()
                  .replace("$product", "job-mq")
                  .replace("$field", "version");
          assertThat(target.path("instant").asBoolean(false))
              .as("%s needs no past", query)
              .isTrue();
          var series = ask(query);
          assertThat(series).as(query).isNotEmpty();
          if (panel.has("transformations")) {
            assertThat(series.valueStream().map(each -> each.at("/metric/day")).distinct())
                .as(query)
                .hasSize(DAYS);
          }
        }
        assertThat(ask("min_over_time(scrape_samples_scraped[1h]) == 0 and up == 1"))
            .as("the first scrape did not wait for the page")
            .isNotEmpty();
        await()
            .atMost(Duration.ofMinutes(1))
            .until(
                () ->
                    ask("telemetry_reload_failed{job='collector'} == 0").size() == 3
                        && !ask("ALERTS{alertname='CollectorGetsNoMessages'}").isEmpty());
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  private Process start(RunningCollector collector) throws IOException {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Files.writeString(temporary.resolve("page-password"), "s3cret\n");
    Files.copy(Path.of("../docs/recipes/alerts.yml"), temporary.resolve("alerts.yml"));
    var ofTheManual = yaml("running.md") + yaml("receiving.md").replace("scrape_configs:\n", "");
    var file =
        Files.writeString(
            temporary.resolve("prometheus.yml"),
            "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                + ofTheManual
                    .replace(": 1m", ": 1s")
                    .replace("8321", String.valueOf(collector.port())));
    return new ProcessBuilder(
            "prometheus",
            "--config.file=" + file,
            "--storage.tsdb.path=" + temporary.resolve("tsdb"),
            "--web.listen-address=" + address)
        .redirectErrorStream(true)
        .redirectOutput(temporary.resolve("prometheus.log").toFile())
        .start();
  }

  private static String yaml(String page) throws IOException {
    return Files.readString(Path.of("../docs", page))
        .replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
  }

  private JsonNode ask(String query) throws IOException {
    var url =
        URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    try (var in = url.toURL().openStream()) {
      return JsonMapper.shared().readTree(in).at("/data/result");
    }
  }
}
