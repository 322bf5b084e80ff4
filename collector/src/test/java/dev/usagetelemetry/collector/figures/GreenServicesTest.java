package dev.usagetelemetry.collector.figures;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.LabeledMessages;
import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** When the row of a service with a built-in profile is green, and when it must not be. */
@Tag("full")
class GreenServicesTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);
  private static final Instant NOON = TODAY.atTime(12, 0).toInstant(ZoneOffset.UTC);

  private static final String WITH_A_DATABASE =
      """
      {"version": "4.1.2", "uptime": "01:00:02", "environment": {"javaVersion": 25},
       "configuration": {"springVersion": "7.0.10", "webServer": "Tomcat"},
       "libraries": {"Jackson": "3.1.7", "Logback": "1.5.38", "SnakeYAML": "2.6.0"},
       "components": {"hikaricp": "7.0.2", "tomcat": "11.0.27.0"}}
      """;

  private static final String PLAIN_TOMCAT =
      """
      {"version": "11.0.27.0", "uptime": "01:00:02", "environment": {"javaVersion": 25}}
      """;

  private static final String OLD_RECORDS =
      Osv.about("OLD-1", "LOW", "org.springframework.boot:spring-boot", "introduced=0 fixed=1.0")
          + Osv.about("OLD-2", "LOW", "org.apache.tomcat:tomcat-catalina", "introduced=0 fixed=1.0")
          + Osv.about("OLD-3", "LOW", "io.netty:netty-handler", "introduced=0 fixed=1.0");

  @TempDir Path folder;

  private String export = OLD_RECORDS + Osv.restOfMaven();
  private final List<String> lines =
      new ArrayList<>(List.of("spring-boot 4.1", "spring 7.0", "tomcat 11.0", "java 25"));

  private Catalog catalog;
  private Figures figures;

  @Test
  void a_patched_service_with_a_database_is_green_and_names_what_was_checked() throws Exception {
    var row = row("spring-boot", json(WITH_A_DATABASE));

    assertThat(row)
        .contains(
            "none known checked: Spring Boot, HikariCP, Jackson, Logback, SnakeYAML, Spring, Apache Tomcat")
        .contains("supported checked: Spring Boot, Spring, Apache Tomcat, Java");
    assertThat(FigureMetrics.text(figures).lines())
        .contains(
            "usage_telemetry_service_advisories{service=\"shop\",severity=\"\"} 0",
            "usage_telemetry_service_support{service=\"shop\",support=\"supported\"} 1",
            "usage_telemetry_fleet_nodes{question=\"unsupported\",answer=\"yes\"} 0",
            "usage_telemetry_fleet_nodes{question=\"unsupported_component\",answer=\"yes\"} 0");
    assertThat(notices("spring-boot", "hikaricp").path("advisories")).hasToString("[]");
  }

  @Test
  void a_few_records_cover_only_their_own_packages() throws Exception {
    export = OLD_RECORDS;

    assertThat(row("spring-boot", json(WITH_A_DATABASE))).contains("not checked: HikariCP");
  }

  @Test
  void an_export_of_another_ecosystem_covers_nothing() throws Exception {
    export = OLD_RECORDS + Osv.restOfMaven().replace("Maven", "npm");

    assertThat(row("spring-boot", json(WITH_A_DATABASE))).contains("not checked: HikariCP");
  }

  @Test
  void an_export_with_a_broken_record_covers_nothing() throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("osv")).resolve("cut.json"), "{\"id\": \"x");

    assertThat(row("spring-boot", json(WITH_A_DATABASE)))
        .contains("not checked: Spring Boot, HikariCP");
  }

  @Test
  void a_server_without_any_record_is_not_checked_by_itself() throws Exception {
    assertThat(row("trino", json(PLAIN_TOMCAT).put("version", "470")))
        .contains("not checked: Trino");
  }

  @Test
  void a_server_without_any_record_is_not_checked_as_a_component() throws Exception {
    var message = json(WITH_A_DATABASE);
    message.withObjectProperty("components").put("h2", "2.3.232");

    assertThat(row("spring-boot", message)).contains("not checked: H2");
  }

  @ParameterizedTest
  @CsvSource({
    "jackson 3 2020-01-01 2021-01-01, ended: Jackson",
    "jackson 2 2020-01-01 2090-01-01, unknown no dates for Jackson;",
    "hikaricp 7.0.2 2020-01-01, supported checked:"
  })
  void dates_that_the_user_lists_count_for_any_part(String line, String support) throws Exception {
    lines.add(line);

    assertThat(row("spring-boot", json(WITH_A_DATABASE))).contains(support);
  }

  @ParameterizedTest
  @CsvSource({
    "components, vertx, 3.9.16, ended: ",
    "components, vertx, 4.5.31, supported checked:",
    "components, netty, 4.0.56.Final, ended: Netty",
    "components, netty, 0.0.0, supported checked:",
    "components, undertow, 2.1.8.Final, ended: Undertow",
    "libraries, Logback, 1.4.14, ended: Logback",
    "libraries, Jackson, 2.9.10, ended: Jackson",
    "libraries, Jackson, 2.18.6, supported checked:",
    "libraries, Jackson, 2.21.4, supported checked:",
    "libraries, Jackson, 2.22.0, ended: Jackson",
    "libraries, Jackson, 2.23.1, supported checked:",
    "libraries, Jackson, 3.1.8, supported checked:",
    "libraries, Jackson, 3.2.1, ended: Jackson",
    "libraries, Jackson, 3.3.1, supported checked:"
  })
  void a_line_that_its_makers_have_ended_needs_no_list(
      String section, String part, String version, String support) throws Exception {
    var message = json(WITH_A_DATABASE);
    message.withObjectProperty(section).put(part, version);

    assertThat(row("spring-boot", message)).contains(support);
  }

  @Test
  void an_announced_end_reaches_the_alerts_and_a_list_overrides_an_end() throws Exception {
    lines.add("vertx 3.9");
    var message = json(WITH_A_DATABASE);
    message.withObjectProperty("components").put("vertx", "3.9.16").put("netty", "4.1.141.Final");

    assertThat(row("spring-boot", message)).contains("supported checked:");
    assertThat(FigureMetrics.text(figures))
        .contains(
            "service_support_end_timestamp_seconds{service=\"shop\"} "
                + Instant.parse("2027-07-01T00:00:00Z").getEpochSecond());
  }

  @Test
  void a_file_that_has_lost_a_product_does_not_make_it_supported() throws Exception {
    lines.remove("tomcat 11.0");

    assertThat(row("spring-boot", json(WITH_A_DATABASE)))
        .contains("unknown no dates for Apache Tomcat;");
  }

  @Test
  void a_product_is_not_supported_if_none_of_its_parts_has_dates() throws Exception {
    var row = row("netty", json(PLAIN_TOMCAT).put("version", "4.2.1.Final"));

    assertThat(row).contains("supported checked: Java");
    assertThat(Page.html(figures)).doesNotContain("All installations have support");
  }

  @Test
  void the_libraries_of_a_war_are_not_checked_in_any_output() throws Exception {
    var message = json(PLAIN_TOMCAT);
    message.withObjectProperty("components").put("springBoot", "4.1.2");

    var row = row("tomcat", message);

    assertThat(row)
        .contains(
            "not checked: Jackson, Log4j, Logback, SnakeYAML, Spring checked: Apache Tomcat, Spring Boot")
        .contains("unknown not checked: Log4j, Spring;");
    assertThat(FigureMetrics.text(figures))
        .doesNotContain("service_advisories{")
        .doesNotContainPattern("(state=\"affected\"|\"exposed\",answer=\"yes\").* 0\\n");
    assertThat(notices("tomcat", "spring-boot").path("components").findValuesAsString("product"))
        .contains("configuration.springVersion", "libraries.Log4j");
  }

  @Test
  void a_whole_message_without_components_has_none() throws Exception {
    assertThat(row("tomcat", json(PLAIN_TOMCAT))).contains("none known", "supported");
  }

  @ParameterizedTest
  @ValueSource(strings = {"uptime", "environment"})
  void a_message_that_lacks_a_section_of_every_agent_may_have_components(String section)
      throws Exception {
    assertThat(row("tomcat", json(PLAIN_TOMCAT).without(section)))
        .contains("not checked: withheld components")
        .doesNotContain("none known", "supported");
  }

  @Test
  void a_message_that_names_its_web_server_has_components() throws Exception {
    assertThat(row("spring-boot", json(WITH_A_DATABASE).without("components")))
        .contains("not checked: withheld components")
        .doesNotContain("none known", "supported");
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) JsonMapper.shared().readTree(text);
  }

  /** Returns the notices of a component in the answer to a message of a product. */
  private JsonNode notices(String product, String component) {
    var answer =
        NoticeDocuments.of(BUILT_IN, catalog, TODAY, warning -> {})
            .about(product, List.of(component));
    return json(answer.orElseThrow())
        .path("components")
        .valueStream()
        .filter(each -> each.path("product").asString().equals(component))
        .findAny()
        .orElseThrow();
  }

  /** Stores a message of the service "shop", and returns the words of its row on the page. */
  private String row(String product, ObjectNode message) throws Exception {
    var records = Files.createDirectories(folder.resolve("osv"));
    Files.writeString(
        records.resolve("all.json"),
        export.replace("{\"id\"", "{\"modified\": \"" + TODAY + "\", \"id\""));
    lines.replaceAll(line -> line.contains(" 2020-") ? line : line + " 2020-01-01 2090-01-01");
    catalog =
        Catalog.read(
            List.of(Files.write(folder.resolve("versions.txt"), lines)),
            List.of(new Advisories.Source(null, records)),
            BUILT_IN,
            NOON,
            warning -> {});
    var data = DataFolder.in(folder.resolve("data"));
    try (var store = DayFiles.withoutExpiry(data, BUILT_IN)) {
      store.store(
          TODAY,
          List.of(new LabeledMessages(BUILT_IN, NOON).read(product, "shop", message.toString())));
    }
    var policy =
        new PublicationPolicy(new Threshold(1), null, Advisories.NONE, List.of(), true, true)
            .with(catalog);
    figures =
        new Archive(data, BUILT_IN)
            .read(
                TODAY, null, files -> new FiguresMaker(data, BUILT_IN, policy).make(files, TODAY));
    var row =
        Pattern.compile("scope=\"row\">shop<.*?</tr>", Pattern.DOTALL).matcher(Page.html(figures));
    assertThat(row.find()).isTrue();
    return row.group().replaceAll("(<[^>]*>|\\s)+", " ");
  }
}
