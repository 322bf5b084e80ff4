package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Works with the table of services in a browser, as a platform engineer would. */
@Tag("full")
class ServicesTableIT {

  private static final String LONG_NAME = "payments" + "x".repeat(55);
  private static final String TOMCAT = "org.apache.tomcat.embed:tomcat-embed-core";
  private static final String SHOWN =
      "[...document.querySelectorAll('#services tbody th')].filter(each => each.checkVisibility()).map(each => each.textContent.slice(0, 8)).sort().join(' ')";
  private static final String STATUS =
      "document.querySelector('#services [role=status]').textContent";
  private static final String COUNTS =
      "[...document.querySelectorAll('.severities button')].map(each => each.textContent).join()";

  @TempDir static Path folder;
  private static String page;
  private static Tab tab;

  @BeforeAll
  static void receiveAFleet() throws Exception {
    var osv =
        Osv.restOfMaven()
            + Osv.with(
                "SHOP-2026-1",
                """
                "summary": "Runs <b>code</b>", "database_specific": {"severity": "CRITICAL"},
                "aliases": ["ZDI-solr-2023-777"],
                "references": [{"type": "ADVISORY", "url": "javascript:alert(1)"},
                               {"type": "WEB", "url": "https://example.com/1"}]
                """,
                Osv.affected("org.apache.logging.log4j:log4j-core", "introduced=2.0 fixed=2.15.0"))
            + Osv.about("CVE-2026-11", "HIGH", TOMCAT, "introduced=9.0.0 fixed=9.0.99")
            + Osv.about("CVE-2026-12", "LOW", TOMCAT, "introduced=9.0.0 fixed=9.0.100")
            + Osv.about(
                "CVE-2026-13", "LOW", "org.springframework:spring-web", "introduced=0 fixed=1")
            + Osv.about(
                "CVE-2026-14",
                "LOW",
                "org.springframework.boot:spring-boot",
                "introduced=0 fixed=1");
    var versions = "java 11 2018-09-25 2021-01-01\njava 17 2021-09-14 2099-01-01\n";
    try (var collector =
        RunningCollector.start(
            folder.resolve("data"),
            "--own-fleet",
            "--advisories=" + Files.writeString(folder.resolve("osv.json"), osv),
            "--versions=" + Files.writeString(folder.resolve("versions.txt"), versions))) {
      post(collector, "billing", 11, "9.0.83", "2.14.1");
      post(collector, "web", 17, "11.0.2", "2.24.3");
      post(collector, "mailer", 8, "10.1.9", "2.24.3");
      post(collector, "search", 17, "0.0.0", "2.24.3");
      post(collector, LONG_NAME, 17, "9.0.8", "2.24.3");
      page = Files.writeString(folder.resolve("index.html"), collector.get("/")).toUri().toString();
    }
    tab = new Browser(folder).open();
  }

  private static void post(
      RunningCollector collector, String service, int java, String tomcat, String log4j) {
    var message =
        """
        {"version": "3.2.5", "uptime": "01:00:00", "environment": {"javaVersion": %d},
         "configuration": {"springVersion": "6.1.11"},
         "components": {"tomcat": "%s"}, "libraries": {"Log4j": "%s"}}
        """
            .formatted(java, tomcat, log4j);
    var answer =
        collector.post("spring-boot", message.getBytes(UTF_8), "Usage-Telemetry-Service", service);
    assertThat(answer.status()).isEqualTo(204);
  }

  @BeforeEach
  void load() throws Exception {
    tab.emulate(1280, "light");
    tab.load(page);
    tab.tabTo("#services input");
  }

  @AfterAll
  static void closeTheBrowser() {
    tab.close();
  }

  @ParameterizedTest
  @CsvSource({
    "java 11, billing",
    "Java 8, mailer",
    "java 1, ''",
    "tomcat 9, billing payments",
    "apache tomcat 9.0.8, payments",
    "tomcat 9.x java 17, payments",
    "spring boot 3.2 log4j 2.14, billing",
    "spring 3, ''",
    "11, billing web",
    "web, web",
    "ail, mailer",
    "tomc, ''",
    "cve-2026-12, billing payments",
    "CVE-2026-1, ''",
    "log4j-core, billing",
    "cve-2026, billing payments",
    "2026-12, billing payments",
    "shop, billing",
    "log4j 2026, billing",
    "embed, billing payments",
    "12, ''",
    "solr, ''",
    "zdi-solr-2023-777, billing",
    "tomcat 11, web"
  })
  void the_search_finds_parts_of_names_and_otherwise_whole_words_and_versions(
      String typed, String services) throws Exception {
    tab.type(typed);
    tab.expect(SHOWN, services);
  }

  @Test
  void a_count_filters_the_rows_and_the_address_keeps_it_with_the_search() throws Exception {
    tab.expect(COUNTS, "critical 1,high 1,not checked 1,none known 2");
    tab.type("java 17");
    tab.expect(COUNTS, "critical 0,high 1,not checked 1,none known 1");
    tab.click(".severities [value=high]", "left");
    tab.expect(SHOWN, "payments");

    tab.load(tab.evaluate("location.href"));
    tab.expect(SHOWN, "payments");
    tab.click("nav [data-view=spring-boot]", "left");
    tab.expect("location.hash", "#spring-boot");
    tab.click("nav [data-view=services]", "left");
    tab.expect(SHOWN, "payments");
    tab.click(".severities [value=high]", "left");
    tab.expect(SHOWN, "payments search web");
  }

  @Test
  void a_link_to_a_severity_that_no_row_has_shows_no_rows_and_can_be_undone() throws Exception {
    tab.load(page + "#services?severity=low");
    tab.expect(SHOWN, "");
    tab.expect(STATUS, "Nothing found with the filter \"low\", and 5 without it");

    tab.click(".severities [value=low]", "left");
    tab.expect(SHOWN, "billing mailer payments search web");
  }

  @Test
  void a_miss_names_the_filter_that_has_caused_it_and_is_no_all_clear() throws Exception {
    tab.load(page + "#services?find=mailer&severity=high");
    tab.expect(STATUS, "Nothing found with the filter \"high\", and 1 without it");

    tab.load(page + "#services?find=Spring+Framework+6.1.11");
    tab.expect(
        STATUS,
        "Nothing found. The search knows whole words and ids, not nicknames. Services may be affected all the same: each is checked only for the parts that its row names as checked.");
  }

  @Test
  void advisories_are_grouped_by_their_part_and_a_new_search_begins_at_the_top() throws Exception {
    tab.click("#services summary", "left");

    tab.expect(
        "document.querySelector('.findings')?.innerText.replace(/\\s+/g, ' ').trim()",
        "Log4j 2.14.1: 2.15.0 fixes it"
            + " critical SHOP-2026-1 Runs <b>code</b> log4j-core, ZDI-solr-2023-777 fixed in 2.15.0"
            + " Apache Tomcat 9.0.83: 9.0.100 fixes all 2"
            + " high CVE-2026-11 tomcat-embed-core fixed in 9.0.99"
            + " low CVE-2026-12 tomcat-embed-core fixed in 9.0.100");
    tab.expect(
        "[...document.querySelectorAll('.findings a')].slice(0, 2).join(' ')",
        "https://example.com/1 https://osv.dev/vulnerability/CVE-2026-11");
    tab.expect("document.querySelector('.findings td').offsetWidth > 1000", "true");
    tab.expect("document.querySelector('#services tbody th').offsetWidth < 250", "true");

    tab.evaluate(
        "var box = document.querySelector('#services .scroll'); box.style.height = '99px'; box.scrollTop = 99; services.querySelector('input').focus()");
    tab.type("java");
    tab.expect("box.scrollTop", "0");
  }

  @Test
  void a_middle_click_saves_the_rows_on_the_screen_with_one_value_in_each_cell() throws Exception {
    tab.evaluate(
        "['click', 'auxclick'].forEach(type => addEventListener(type, event => event.preventDefault()))");
    tab.type("mailer");
    tab.click("#services .controls a", "left");
    tab.evaluate("services.querySelector('input').focus()");
    tab.type("i");
    tab.click("#services .controls a", "middle");
    assertThat(savedRows("service")).isEqualTo("[[billing], [mailer]]");

    tab.load(page);
    tab.evaluate("addEventListener('click', event => event.preventDefault())");
    tab.click("#services .controls a", "left");
    assertThat(
            savedRows(
                "Java, severity, advisories, critical, low, \"fixed in\", support, silent, Log4j",
                "service IN ('billing', 'search')"))
        .isEqualTo(
            "[[11, critical, 3, 1, 1, Log4j 2.15.0, Apache Tomcat 9.0.100, ended, false, 2.14.1],"
                + " [17, not checked, null, null, null, null, unknown, false, 2.24.3]]");
  }

  @Test
  void a_products_version_is_also_in_the_column_of_its_name(@TempDir Path own) throws Exception {
    try (var collector = RunningCollector.start(own.resolve("data"), "--own-fleet")) {
      post(collector, "inside", 17, "10.1.9", "2.24.3");
      var alone = "{\"version\": \"9.0.83\", \"uptime\": \"01:00:00\"}".getBytes(UTF_8);
      collector.post("tomcat", alone, "Usage-Telemetry-Service", "alone");
      tab.load(Files.writeString(own.resolve("index.html"), collector.get("/")).toUri().toString());
    }
    tab.evaluate("addEventListener('click', event => event.preventDefault())");
    tab.click("#services .controls a", "left");

    assertThat(savedRows("service, \"Apache Tomcat\""))
        .contains("[alone, 9.0.83]", "[inside, 10.1.9]");
  }

  @Test
  void a_row_and_its_sheet_say_what_a_fix_or_a_short_version_leaves_open(@TempDir Path own)
      throws Exception {
    var osv =
        Osv.about("CVE-2026-21", "CRITICAL", TOMCAT, "introduced=9.0.0 last_affected=9.0.200")
            + Osv.about("CVE-2026-22", "MODERATE", TOMCAT, "introduced=0 fixed=9.0.90")
            + Osv.about("CVE-2026-23", "LOW", TOMCAT, "introduced=9.0.0 last_affected=9.0.85")
            + Osv.about("CVE-2026-24", "CRITICAL", TOMCAT, "introduced=8.5.0 fixed=8.5.3");
    var advisories = "--advisories=" + Files.writeString(own.resolve("osv.json"), osv);
    try (var collector = RunningCollector.start(own.resolve("data"), "--own-fleet", advisories)) {
      for (var service : Map.of("exact", "9.0.83", "short", "8.5").entrySet()) {
        var message =
            "{\"version\": \"%s\", \"uptime\": \"01:00:00\", \"environment\": {\"javaVersion\": 17}}"
                .formatted(service.getValue());
        collector.post(
            "tomcat", message.getBytes(UTF_8), "Usage-Telemetry-Service", service.getKey());
      }
      tab.load(Files.writeString(own.resolve("index.html"), collector.get("/")).toUri().toString());
    }
    tab.evaluate("addEventListener('click', event => event.preventDefault())");
    tab.click("#services .controls a", "left");

    assertThat(savedRows("service, severity, critical, \"fixed in\", \"not checked\""))
        .isEqualTo(
            "[[exact, critical, 1, Apache Tomcat (9.0.90 fixes 2 of 3), null],"
                + " [short, medium, null, Apache Tomcat 9.0.90, further advisories of Apache Tomcat]]");
    assertThat(tab.evaluate("services.innerText"))
        .contains("not checked: further advisories of Apache Tomcat");
    tab.evaluate("services.querySelector('details').open = true");
    tab.expect(
        "[...document.querySelectorAll('.findings li > .soft')].map(each => each.textContent).join()",
        "no known fix,fixed in 9.0.90,9.0.90 is not affected");
  }

  private static String savedRows(String columns) throws Exception {
    return savedRows(columns, "true");
  }

  /** Reads the file behind the link CSV with DuckDB, which guesses types as a spreadsheet does. */
  private static String savedRows(String columns, String condition) throws Exception {
    var text =
        tab.evaluate(
            "decodeURIComponent(document.querySelector('#services .controls a').href.split(',')[1])");
    var file = DuckDb.quoteLiteral(Files.writeString(folder.resolve("services.csv"), text));
    try (var database = DuckDb.inMemory(folder)) {
      var sql = "SELECT %s FROM read_csv(%s) WHERE %s ORDER BY service";
      return Rows.of(database, sql.formatted(columns, file, condition)).toString();
    }
  }
}
