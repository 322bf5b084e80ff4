package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.FolderText;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labels on their way from a request to the page, the metrics, a sheet and a query. */
@Tag("full")
class OwnFleetIT {
  private static final String PLANTED = "planted/shop:v1.2_a-b";
  private static final String LIKE_AN_ID = "509748ec-4892-8c90-a597-47cf24c7ab4c";
  private static final String SHOWN =
      "[...document.querySelectorAll('#services tbody tr:not([hidden]) th')].map(each => each.textContent).join()";

  @TempDir static Path folder;
  private static Path data;
  private static String metrics;

  @BeforeAll
  static void receiveAFleet() throws Exception {
    data = folder.resolve("data");
    var osv =
        Files.writeString(
            folder.resolve("osv.json"),
            Osv.record("CVE-2026-1", "HIGH", "introduced=10.0.0 fixed=10.1.35")
                + Osv.record("CVE-2026-777", "LOW", "introduced=10.0.0 fixed=10.1.35"));
    var versions =
        Files.writeString(folder.resolve("versions.txt"), "java 17 2020-01-01 2021-01-01");
    try (var collector =
        RunningCollector.start(
            data,
            "--own-fleet",
            "--advisories=tomcat=" + osv,
            "--advisories=spring-boot=" + osv,
            "--versions=" + versions)) {
      post(collector, PLANTED, "10.1.20");
      for (var label :
          List.of(
              LIKE_AN_ID,
              "12:30:00",
              "",
              "=evil()",
              "<b>evil</b>",
              "evil\"} 1",
              "evil".repeat(17))) {
        post(collector, label, "10.1.50");
      }
      Files.writeString(folder.resolve("index.html"), collector.get("/"));
      metrics = collector.get("/figures.txt") + collector.get("/metrics");
      assertThat(collector.get("/what-we-collect/tomcat"))
          .contains("name of its service")
          .doesNotContain("no names");
      assertThat(collector.log()).doesNotContain("evil", "planted");
      var proxied = (HttpURLConnection) collector.uri("/").toURL().openConnection();
      proxied.setRequestProperty("X-Forwarded-For", "192.0.2.1");
      assertThat(proxied.getResponseCode())
          .as("through a proxy, without a password")
          .isEqualTo(401);
    }
    new Archive(DataFolder.in(data), BUILT_IN)
        .tidy(LocalDate.now(ZoneOffset.UTC).plusDays(1), Period.ofYears(1));
  }

  private static void post(RunningCollector collector, String label, String tomcat) {
    var message =
        "{\"version\":\"3.2.5\",\"_service\":\"evil\",\"environment\":{\"javaVersion\":17},\"components\":{\"tomcat\":\"%s\"}}"
            .formatted(tomcat);
    assertThat(
            collector
                .post("spring-boot", message.getBytes(UTF_8), "Usage-Telemetry-Service", label)
                .status())
        .isEqualTo(204);
  }

  @Test
  void only_plain_labels_beside_a_message_are_stored() throws Exception {
    assertThat(FolderText.of(data)).contains(PLANTED).doesNotContain("evil");
    assertThat(metrics.lines())
        .contains(
            "usage_telemetry_services{question=\"reported\",answer=\"yes\"} 3",
            "usage_telemetry_unlabeled_nodes{} 5",
            "usage_telemetry_service_advisories{service=\"" + PLANTED + "\",severity=\"high\"} 2",
            "telemetry_labels_dropped_total{product=\"spring-boot\",reason=\"invalid\"} 4.0");
  }

  @Test
  void the_table_has_the_worst_first_a_search_and_a_sheet() throws Exception {
    try (var tab = new Browser(Files.createDirectory(folder.resolve("browser"))).open()) {
      tab.emulate(390, "dark");
      tab.load(folder.resolve("index.html").toUri().toString());
      tab.expect(SHOWN, PLANTED + ",12:30:00," + LIKE_AN_ID + ",(no label)");
      assertThat(tab.evaluate("services.innerText")).contains("if its name is invalid");
      tab.expect("document.documentElement.scrollWidth <= innerWidth", "true");
      tab.tabTo("#services input");
      tab.type("Tomcat CVE-2026-777");
      tab.expect(SHOWN, PLANTED);
      tab.evaluate("addEventListener('click', event => event.preventDefault())");
      tab.press("Tab", "Enter");

      assertThat(tab.evaluate("decodeURIComponent(document.activeElement.href.split(',')[1])"))
          .hasLineCount(2)
          .contains("\r\n" + PLANTED + ",Spring Boot,3.2.5,17,high,2,");
      tab.evaluate("document.querySelector('#services input').select()");
      tab.press("C", "V", "E", "-", "9");
      tab.expect(
          "document.querySelector('#services [role=status]').textContent",
          "Nothing found. The search knows whole words and ids, not nicknames. Services may be affected all the same: each is checked only for the parts that its row names as checked.");
      tab.evaluate("document.querySelector('#services input').select()");
      tab.press("CVE-2026-777".split("", 12));
      tab.expect(
          "document.querySelector('#services [role=status]').textContent",
          "1 found. Others may be affected too: a service is checked only for the parts that its row names.");
      try (var axe = getClass().getResourceAsStream("/axe.min.js")) {
        tab.evaluate(new String(axe.readAllBytes(), UTF_8));
      }
      assertThat(
              tab.evaluate(
                  "axe.run('#services').then(all => all.violations.map(each => each.id).join())"))
          .isEmpty();
    }
  }

  @Test
  void no_query_shows_a_label_without_the_option() throws Exception {
    var tables =
        "SELECT service, product, version FROM services UNION ALL BY NAME FROM \"spring-boot\"";
    var file =
        "SELECT * FROM " + DuckDb.quoteLiteral(data.resolve("spring-boot").toFile().listFiles()[0]);

    assertThat(RunningCollector.command("query", "--data=" + data, "--own-fleet", "--csv", tables))
        .contains("\"" + PLANTED + "\",\"spring-boot\",\"3.2.5\"");
    assertThat(RunningCollector.command("query", "--data=" + data, "--min-group=1", tables))
        .contains("10.1.20")
        .doesNotContain("planted");
    assertThat(RunningCollector.attempt("query", "--data=" + data, "--min-group=1", file).said())
        .contains("Permission Error");
  }

  @Test
  void another_collector_neither_stores_nor_shows_one() throws Exception {
    var copy = Files.createDirectories(folder.resolve("copy/spring-boot"));
    for (var day : data.resolve("spring-boot").toFile().listFiles()) {
      Files.copy(day.toPath(), copy.resolve(day.getName()));
    }
    try (var collector =
        RunningCollector.start(copy.getParent(), "--min-group=1", "--with-tests")) {
      post(collector, "planted-later", "10.1.21");

      assertThat(collector.get("/") + collector.get("/figures.txt") + collector.log())
          .contains("10.1.20", "only a collector with --own-fleet")
          .doesNotContain("planted");
    }
    assertThat(FolderText.of(copy.getParent())).contains("10.1.21").doesNotContain("planted-later");
  }
}
