package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.usagetelemetry.collector.advisory.Osv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The largest fleet that the guide allows, in the heap of the recipes: 5,000 services, each with
 * its own combination of versions and at least 120 advisories. {@code -Dcollector.advisories=PATH}
 * takes OSV's export in place of the records here. The test prints its measurements.
 */
@Tag("full")
class LargeFleetIT {

  private static final int SERVICES = 5_000;
  private static final int ADVISORIES = 120;

  /** Releases of 2016 and 2017, so that OSV's export has enough advisories for each combination. */
  private static final String MESSAGE =
      """
      {"version": "1.5.%d.RELEASE", "uptime": "2.00:00:00", "environment": {"javaVersion": 8},
       "configuration": {"springVersion": "4.3.%d.RELEASE"},
       "libraries": {"Jackson": "2.8.%d", "Log4j": "2.7", "Logback": "1.1.11", "SnakeYAML": "1.17"},
       "components": {"tomcat": "8.5.%d.0", "netty": "4.1.9.Final", "hikaricp": "2.5.1"}}
      """;

  private static final String VISIBLE_ROWS =
      "[...document.querySelectorAll('#services tbody tr:not(.findings)')].filter(row => row.offsetHeight).length";

  @TempDir static Path folder;

  private static String advisories;
  private static Path versions;
  private static Duration costOfATenth;
  private static Duration cost;
  private static String metrics;

  @BeforeAll
  static void receiveBothFleets() throws Exception {
    advisories = "--advisories=" + System.getProperty("collector.advisories", records().toString());
    versions =
        Files.writeString(folder.resolve("versions.txt"), "tomcat 8.5 2016-03-17 2024-03-31\n");
    try (var collector = start("tenth")) {
      costOfATenth = costOfThePage(collector, SERVICES / 10);
    }
    try (var collector = start("data")) {
      cost = costOfThePage(collector, SERVICES);
      // A reload needs the most memory: the old and the new advisories and pages exist side by
      // side.
      Files.writeString(versions, "java 8 2014-03-18 2020-01-01\n", StandardOpenOption.APPEND);
      awaitMetric(
          collector, "fleet_nodes{question=\"unsupported_java\",answer=\"yes\"} " + SERVICES);
      metrics = collector.get("/figures.txt");
      var page = Files.writeString(folder.resolve("index.html"), collector.get("/"));
      System.out.printf(
          "Page: %,d bytes; metrics: %,d; figures.json: %,d%n",
          Files.size(page), metrics.length(), collector.get("/figures.json").length());
      assertThat(collector.log()).doesNotContain("OutOfMemoryError", "cannot be made");
    }
  }

  private static Path records() throws IOException {
    var records = new StringBuilder(Osv.restOfMaven());
    for (var at = 0; at < ADVISORIES; at++) {
      records.append(
          Osv.with(
              "GHSA-test-test-%04d".formatted(at),
              "\"aliases\": [\"CVE-2021-%d\"], \"database_specific\": {\"severity\": \"HIGH\"}"
                  .formatted(44_200 + at),
              Osv.affected("org.apache.tomcat:tomcat-catalina", "introduced=8.5.0 fixed=8.5.99"),
              Osv.affected(
                  "org.apache.tomcat.embed:tomcat-embed-core", "introduced=8.5.0 fixed=8.5.99")));
    }
    return Files.writeString(folder.resolve("osv.json"), records);
  }

  private static RunningCollector start(String data) throws IOException {
    return RunningCollector.start(
        folder.resolve(data), "--own-fleet", advisories, "--versions=" + versions);
  }

  /** Returns the processor time for the page, its figures and its metrics. */
  private static Duration costOfThePage(RunningCollector collector, int services) throws Exception {
    // A first page loads the classes, whose fixed cost would hide a cost that grows too fast.
    post(collector, 0);
    collector.get("/");
    var senders = Executors.newFixedThreadPool(16);
    try {
      var posts =
          IntStream.range(1, services).<Callable<Integer>>mapToObj(at -> () -> post(collector, at));
      for (var status : senders.invokeAll(posts.toList())) {
        assertThat(status.get()).isEqualTo(204);
      }
    } finally {
      senders.shutdown();
    }
    var before = collector.processorTime();
    awaitMetric(collector, "services{question=\"reported\",answer=\"yes\"} " + services);
    collector.get("/");
    return collector.processorTime().minus(before);
  }

  private static int post(RunningCollector collector, int service) {
    var message =
        MESSAGE.formatted(
            service % 10, service / 10 % 10, service / 100 % 10, 11 + service / 1_000);
    return collector
        .post(
            "spring-boot", message.getBytes(UTF_8), "Usage-Telemetry-Service", "service-" + service)
        .status();
  }

  private static void awaitMetric(RunningCollector collector, String sample) {
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(2))
        .failFast(() -> collector.log().contains("OutOfMemoryError"))
        .until(() -> collector.get("/figures.txt").contains(sample + "\n"));
  }

  @Test
  void ten_times_the_services_cost_at_most_twelve_times_the_processor_time() {
    System.out.printf(
        "CPU-ms for a page: %d for %d services, %d for %d%n",
        costOfATenth.toMillis(), SERVICES / 10, cost.toMillis(), SERVICES);
    assertThat(cost).isLessThanOrEqualTo(costOfATenth.multipliedBy(12));
  }

  @Test
  void the_metrics_have_each_service_with_all_its_advisories_counted() {
    var counts =
        metrics
            .lines()
            .filter(line -> line.startsWith("usage_telemetry_service_advisories{"))
            .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1)))
            .summaryStatistics();
    System.out.println("Advisories of a service: " + counts);
    assertThat(counts.getCount()).isEqualTo(SERVICES);
    assertThat(counts.getMin()).isGreaterThanOrEqualTo(ADVISORIES);
  }

  @Test
  void query_and_publish_fit_into_the_same_heap() throws Exception {
    var data = "--data=" + folder.resolve("data");
    var site = folder.resolve("site");

    var rows =
        RunningCollector.command(
            "query", data, "--own-fleet", advisories, "--csv", "FROM services");
    RunningCollector.command("publish", data, "--own-fleet", advisories, "--to=" + site);

    assertThat(rows.lines().filter(row -> row.contains("CVE-2021-44228")).count())
        .isEqualTo(SERVICES);
    assertThat(Files.readString(site.resolve("index.html")).contains(">service-4999<")).isTrue();
  }

  @Test
  void each_key_of_a_search_is_answered_within_a_second() throws Exception {
    try (var tab = new Browser(Files.createDirectory(folder.resolve("browser"))).open()) {
      tab.emulate(1280, "light");
      var load = tab.mainThreadSecondsToLoad(folder.resolve("index.html").toUri().toString());
      var slowest = 0.0;
      var longestWait = Duration.ZERO;
      for (var search :
          List.of(
              Map.entry("service-4321", "1 found"), Map.entry("CVE-2021-44228", "5000 found"))) {
        tab.evaluate(
            "document.querySelector('#services input').focus(); document.activeElement.select()");
        for (var key : search.getKey().toCharArray()) {
          var before = tab.mainThreadSeconds();
          var began = System.nanoTime();
          tab.press(String.valueOf(key));
          slowest = Math.max(slowest, tab.mainThreadSeconds() - before);
          longestWait =
              Collections.max(List.of(longestWait, Duration.ofNanos(System.nanoTime() - began)));
        }
        assertThat(tab.evaluate("document.querySelector('#services [role=status]').textContent"))
            .startsWith(search.getValue());
      }
      System.out.printf(
          "Browser: %.2f CPU-s to load; the slowest key takes %.2f CPU-s, and %d ms by the clock%n",
          load, slowest, longestWait.toMillis());
      assertThat(slowest).isLessThan(1);

      tab.evaluate("document.querySelector('#services summary').click()");
      tab.expect(
          "document.querySelectorAll('#services .findings li').length >= " + ADVISORIES, "true");
      assertThat(tab.evaluate(VISIBLE_ROWS)).isEqualTo("200");
      tab.evaluate("addEventListener('click', event => event.preventDefault())");
      assertThat(
              tab.evaluate(
                  "{ let csv = document.querySelector('#services .controls a'); csv.click(); csv.href.split('%0D%0Aservice-').length - 1 }"))
          .as("rows in the CSV file")
          .isEqualTo("5000");
      tab.evaluate("document.querySelector('#services .scroll button').click()");
      assertThat(tab.evaluate(VISIBLE_ROWS)).isEqualTo("5000");
    }
  }
}
