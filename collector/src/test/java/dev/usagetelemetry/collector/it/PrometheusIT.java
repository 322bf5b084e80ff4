package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.LabeledMessages;
import dev.usagetelemetry.collector.server.Access;
import dev.usagetelemetry.collector.store.DayFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The dashboard's queries have answers in a real Prometheus that has only just started, with the
 * manual's configuration and the page's password, and the rules for a fleet fire there.
 */
@Tag("full")
class PrometheusIT {

  private static final int DAYS = 9;

  @TempDir Path temporary;

  private String address = "";

  @Test
  void every_panel_has_each_figure_once_after_the_first_scrapes_of_two_targets() throws Exception {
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
            .until(() -> ask("usage_telemetry_nodes{product='job-mq'}").size() == 2);

        for (var panel :
            JsonMapper.shared().readTree(Path.of("../docs/grafana.json")).path("panels")) {
          var target = panel.at("/targets/0");
          var query =
              target
                  .path("expr")
                  .stringValue()
                  .replace("$job", "usage")
                  .replace("$instance", "second")
                  .replace("$product", "job-mq")
                  .replace("$field", "version");
          assertThat(target.path("instant").asBoolean(false))
              .as("%s needs no past", query)
              .isTrue();
          var series = ask(query);
          // This product has ids, so its short-lived installations have no number, not even a 0.
          assertThat(series.isEmpty()).as(query).isEqualTo(query.contains("headline=\"tests\""));
          assertThat(ask("count without (job, instance) (" + query + ") > 1")).as(query).isEmpty();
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
            .until(() ->
                ask("telemetry_reload_failed{job='collector'} == 0").size() == 3
                    && !ask("ALERTS{alertname='CollectorGetsNoMessages'}").isEmpty());
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void a_product_whose_nodes_are_hidden_can_be_chosen_and_its_bars_count_installations()
      throws Exception {
    var data = temporary.resolve("data");
    var brokers =
        IntStream.range(0, 121)
            .mapToObj(at ->
                at < 100
                    ? StoredDays.broker("4.4.0", at, 0, 1)
                    : StoredDays.broker("4.4.0", 999, at - 100, 21));
    new StoredDays(data)
        .store("kafka", LocalDate.now(ZoneOffset.UTC).minusDays(1), brokers.toList());
    try (var collector = RunningCollector.start(List.of(Access.PASSWORD + "=s3cret"), data)) {
      var prometheus = start(collector);
      try {
        await()
            .atMost(Duration.ofMinutes(3))
            .ignoreExceptions()
            .until(() -> ask("usage_telemetry_headline{headline='installations'}").size() == 2);

        var text = Files.readString(Path.of("../docs/grafana.json"));
        var dashboard =
            JsonMapper.shared()
                .readTree(
                    text.replace("$job", "usage")
                        .replace("$instance", "second")
                        .replace("$product", "kafka")
                        .replace("$field", "version"));
        for (var variable : dashboard.at("/templating/list").valueStream().skip(1).toList()) {
          var selector =
              variable
                  .at("/query/query")
                  .stringValue()
                  .replaceFirst("\\w+\\((.*?)(, \\w+)?\\)", "$1");
          assertThat(ask(selector)).as(selector).isNotEmpty();
        }
        var bars =
            dashboard
                .at("/panels/7/targets")
                .valueStream()
                .map(each -> each.path("expr").stringValue())
                .toList();
        assertThat(ask(bars.get(1))).isEmpty();
        assertThat(ask(bars.get(0)).at("/0/value/1").stringValue()).isEqualTo("101");
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void a_team_is_told_of_a_new_advisory_a_silent_service_an_end_of_support_and_stale_files()
      throws Exception {
    var data = temporary.resolve("data");
    var today = LocalDate.now(ZoneOffset.UTC);
    report(data, today.minusDays(4), "silent", "11.0.9");
    report(data, today, "shop", "10.1.20");
    var osv = Files.createDirectory(temporary.resolve("osv"));
    Files.writeString(osv.resolve("known.json"), record("CVE-2025-1"));
    var support =
        Files.writeString(
            temporary.resolve("support.json"),
            """
            {"generated_at": "2025-02-03T00:00:00Z", "result": [{"name": "tomcat", "releases": [
              {"name": "11.0", "eolFrom": "2099-01-01"}, {"name": "10.1", "eolFrom": "%s"}]}]}
            """
                .formatted(today.plusDays(30)));
    try (var collector =
        RunningCollector.start(
            List.of(Access.PASSWORD + "=s3cret"),
            data,
            "--own-fleet",
            "--advisories=" + osv,
            "--versions=" + support)) {
      var prometheus = start(collector);
      try {
        awaitAlerts(
            "ServiceHasANewAdvisory shop CVE-2025-1",
            "ServiceIsSilent silent",
            "ServiceLosesSupport shop",
            "AdvisoriesAreStale",
            "EndsOfSupportAreStale");

        Files.writeString(osv.resolve("new.json"), record("CVE-2025-2"));
        awaitAlerts("ServiceHasANewAdvisory shop CVE-2025-2");

        Files.delete(osv.resolve("known.json"));
        Files.delete(osv.resolve("new.json"));
        awaitAlerts("CollectorCannotReadAFile");
        assertThat(alerts())
            .contains("ServiceHasANewAdvisory shop CVE-2025-2")
            .doesNotContain("ServiceIsSilent shop", "ServiceLosesSupport silent");
        assertThat(collector.log()).contains("has no records any more", "download it again");
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  /** A running Prometheus would take two days to show this. */
  @Test
  void an_advisory_is_new_for_a_day() throws Exception {
    assertRulesPass(
        """
        rule_files: [alerts.yml]
        evaluation_interval: 5m
        tests:
          - interval: 5m
            input_series:
              - series: usage_telemetry_service_advisory{service="shop",advisory="known",severity="high"}
                values: 1x700
              - series: usage_telemetry_service_advisory{service="shop",advisory="new",severity="high"}
                values: _x600 1x100
              - series: usage_telemetry_service_advisory{service="shop",advisory="minor",severity="low"}
                values: _x600 1x100
            alert_rule_test:
              - eval_time: 55h
                alertname: ServiceHasANewAdvisory
                exp_alerts:
                  - exp_labels: {service: shop, advisory: new, severity: high}
                    exp_annotations: {summary: shop is affected by new (high)}
        """);
  }

  /**
   * The collector's pod is replaced after 72 hours, and its successor needs ten minutes. A
   * ServiceMonitor without honorLabels has moved each service's name to exported_service.
   */
  @Test
  void alerts_name_the_service_and_go_on_when_the_collector_gets_a_new_address() throws Exception {
    var series =
        """
              - series: usage_telemetry_service_advisory{TARGET,exported_service="shop",advisory="known",severity="high"}
                values: %1$s
              - series: usage_telemetry_service_advisory{TARGET,exported_service="shop",advisory="new",severity="high"}
                values: %2$s
              - series: usage_telemetry_service_last_report_timestamp_seconds{TARGET,exported_service="silent"}
                values: %1$s
              - series: usage_telemetry_service_support_end_timestamp_seconds{TARGET,exported_service="old"}
                values: %1$s
        """
            .replace(
                "TARGET", "job=\"usage\",service=\"collector\",instance=\"%3$s\",pod=\"%3$s\"");
    var expectation =
        """
              - eval_time: %s
                expr: ALERTS{alertstate="firing",job="usage"}
                exp_samples:
                  - {value: 1, labels: 'ALERTS{FIRING,alertname="ServiceHasANewAdvisory",service="shop",advisory="new",severity="high"}'}
                  - {value: 1, labels: 'ALERTS{FIRING,alertname="ServiceIsSilent",service="silent"}'}
                  - {value: 1, labels: 'ALERTS{FIRING,alertname="ServiceLosesSupport",service="old"}'}
        """
            .replace("FIRING", "alertstate=\"firing\",job=\"usage\"");
    assertRulesPass(
        """
        rule_files: [alerts.yml]
        evaluation_interval: 5m
        tests:
          - interval: 5m
            input_series:
        """
            + series.formatted("1x864 stale", "_x850 1x14 stale", "first")
            + series.formatted("_x866 1x40", "_x866 1x40", "second")
            + "    promql_expr_test:\n"
            + Stream.of("71h", "72h5m", "72h10m", "74h")
                .map(expectation::formatted)
                .collect(Collectors.joining()));
  }

  /** The columns are the values of "up", one an hour, of an intake, a store and the page. */
  @ParameterizedTest
  @CsvSource({
    "1x50, 1x50, 1x50, 3h, 0",
    "1x50, _x50, _x50, 3h, 0",
    "1x50, 1x50, 1 _x3 1, 3h, 0",
    "1x50, 1 stale, 1x50, 3h, 1",
    "1x50, 1x50, 1 0x50, 3h, 1",
    "1 stale, _x50, _x50, 3h, 1",
    "1 stale, 1 stale, 1 stale, 30h, 1"
  })
  void an_alert_fires_when_a_pod_is_gone(
      String intake, String store, String page, String time, int alerts) throws Exception {
    assertRulesPass(
        """
        rule_files: [alerts.yml]
        evaluation_interval: 1h
        tests:
          - interval: 1h
            input_series:
              - {series: 'up{job="collector",service="intake"}', values: %s}
              - {series: 'up{job="collector",service="store"}', values: %s}
              - {series: 'up{job="usage",service="store"}', values: %s}
            promql_expr_test:
              - expr: count(ALERTS{alertname="CollectorIsDown",alertstate="firing"}) or vector(0)
                eval_time: %s
                exp_samples: [{labels: '{}', value: %d}]
        """
            .formatted(intake, store, page, time, alerts));
  }

  @Test
  void the_service_monitor_keeps_the_password_out_of_the_user_name() throws Exception {
    assertThat(yaml("recipes.md"))
        .contains("username:")
        .doesNotContainPattern("username:.*PASSWORD");
  }

  private void assertRulesPass(String tests) throws IOException {
    Files.copy(Path.of("../docs/recipes/alerts.yml"), temporary.resolve("alerts.yml"));
    var test = Files.writeString(temporary.resolve("test.yml"), tests);
    var promtool =
        new ProcessBuilder("promtool", "test", "rules", test.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(promtool.getInputStream().readAllBytes(), UTF_8)).contains("SUCCESS");
  }

  private static void report(Path data, LocalDate day, String service, String version)
      throws Exception {
    var products = BUILT_IN;
    var intake = new LabeledMessages(products, day.atStartOfDay().toInstant(ZoneOffset.UTC));
    try (var store = DayFiles.withoutExpiry(DataFolder.in(data), products)) {
      store.store(
          day, List.of(intake.read("tomcat", service, "{\"version\":\"%s\"}".formatted(version))));
    }
  }

  private static String record(String id) {
    return Osv.with(
        id,
        "\"modified\": \"2025-02-03\", \"database_specific\": {\"severity\": \"high\"}",
        Osv.affected("org.apache.tomcat:tomcat", "introduced=10.1.0 fixed=10.1.35"));
  }

  private void awaitAlerts(String... expected) {
    await()
        .atMost(Duration.ofMinutes(3))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(alerts()).contains(expected));
  }

  /** The names of those that fire, each with its service and its advisory. */
  private List<String> alerts() throws IOException {
    return ask("ALERTS{alertstate='firing'}")
        .valueStream()
        .map(alert ->
            Stream.of("alertname", "service", "advisory")
                .map(label -> alert.path("metric").path(label).asString(""))
                .collect(Collectors.joining(" "))
                .strip())
        .toList();
  }

  private Process start(RunningCollector collector) throws IOException {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Files.writeString(temporary.resolve("page-password"), "s3cret\n");
    var rules = Files.readString(Path.of("../docs/recipes/alerts.yml"));
    Files.writeString(temporary.resolve("alerts.yml"), rules.replace("for: 5m", "for: 0s"));
    var ofTheManual = yaml("running.md");
    // The manual's last job gets a second target with the same figures, as from a second store.
    var secondStore = "      - {targets: [\"127.0.0.1:8321\"], labels: {instance: second}}\n";
    var file =
        Files.writeString(
            temporary.resolve("prometheus.yml"),
            "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                + (ofTheManual + secondStore)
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
    return Files.readString(Path.of("docs", page)).replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
  }

  private JsonNode ask(String query) throws IOException {
    var url =
        URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    try (var in = url.toURL().openStream()) {
      return JsonMapper.shared().readTree(in).at("/data/result");
    }
  }
}
