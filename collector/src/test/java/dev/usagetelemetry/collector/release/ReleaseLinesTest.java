package dev.usagetelemetry.collector.release;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests release lines, from lists and from endoflife.date. */
class ReleaseLinesTest {

  private static final Path FULL = Path.of("src/test/resources/endoflife/full.json");
  private static final LocalDate DAY = LocalDate.of(2026, 12, 26);

  @TempDir Path folder;

  private final List<String> warnings = new ArrayList<>();

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private ReleasedVersions read(Path... files) throws IOException {
    return ReleasedVersions.in(List.of(files), BUILT_IN, warnings::add);
  }

  private static Support support(ReleasedVersions lists, String product, String version) {
    return lists.line(product, version).map(line -> line.supportOn(DAY)).orElse(Support.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({
    "tomcat 8.5, tomcat, 8.5.100.0, 8.5.x",
    "Apache Tomcat 8.5.x, tomcat, 8.5.100, 8.5.x",
    "tomcat 8.5, tomcat, 8.50.1,",
    "tomcat 8 8.5, tomcat, 8.5.1, 8.5.x",
    "tomcat 8, tomcat, 80.1,",
    "tomcat 8.5.10, tomcat, 8.5.10.1,",
    "Spring Boot 2.3, spring-boot, 2.3.12.RELEASE, 2.3.x",
    "jetty 9.4, jetty, 9.4.53.v20231009, 9.4.x",
    "jetty 11, jetty, 11.0.25, 11.x",
    "HikariCP 5, hikaricp, 5.1.0, 5.x",
    "neo4j 2025.01, neo4j, 2025.01.0, 2025.1.x",
    "java 1.8, java, 8, 8.x",
    "java 17.0, java, 17, 17.x",
    "java 1, java, 17,",
    "kafka 1, kafka, 1abcdef,"
  })
  void a_version_belongs_to_the_line_with_its_numbers(
      String list, String product, String version, String line) throws IOException {
    assertThat(read(file("list", list)).line(product, version).map(Release::version).orElse(null))
        .isEqualTo(line);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "8.5.100.0, true",
    "8.5.100.Final, true",
    "8.5.100.v20231009, true",
    "8.5.100.1, false",
    "8.5.1000, false",
    "8.5.1, false",
    "8.5.100-SNAPSHOT, false"
  })
  void an_exact_version_has_several_spellings(String version, boolean isIt) throws IOException {
    assertThat(read(file("list", "tomcat 8.5.100")).contain("tomcat", version)).isEqualTo(isIt);
  }

  @Test
  void a_version_without_an_end_has_that_of_its_line() throws IOException {
    var lists = read(file("list", "tomcat 8.5.100\ntomcat 8.5\nkafka 4.4.0"), FULL);
    assertThat(lists.release("tomcat", "8.5.100").orElseThrow().supportEnds())
        .isEqualTo("2024-03-31");
    assertThat(lists.release("kafka", "4.4.0").orElseThrow().supportOn(DAY))
        .isEqualTo(Support.UNKNOWN);
  }

  @Test
  void a_line_with_one_date_gets_a_hint() throws IOException {
    assertThat(support(read(file("list", "tomcat 8.5 2024-03-31")), "tomcat", "8.5.1"))
        .isEqualTo(Support.UNKNOWN);
    assertThat(warnings).singleElement().asString().contains("second date");
  }

  @ParameterizedTest
  @CsvSource({
    "tomcat, 8.5.100.0, ENDED",
    "tomcat, 11.0.14, SUPPORTED",
    "tomcat, 10.1.1, UNKNOWN",
    "kafka, 2.8.2, ENDED",
    "kafka-connect, 2.8.2, ENDED",
    "jetty, 12.0.14, SUPPORTED",
    "quarkus, 3.15.1, ENDED",
    "spring-boot, 2.3.12.RELEASE, ENDED",
    "java, 17, SUPPORTED"
  })
  void endoflife_date_names_products_in_its_own_way(String product, String version, Support support)
      throws IOException {
    assertThat(support(read(FULL), product, version)).isEqualTo(support);
    assertThat(warnings).isEmpty();
  }

  @Test
  void java_is_temurin_unless_another_file_says_otherwise() throws IOException {
    var oracle = JsonMapper.shared().readTree(FULL).at("/result/5");
    var one = file("one.json", "{\"result\":" + oracle + "}");
    var own = file("own.txt", "java 17 2021-09-14 2035-01-01");

    assertThat(endOfJava17(read(FULL))).isEqualTo("2027-10-31");
    assertThat(endOfJava17(read(FULL, one))).isEqualTo("2026-09-30");
    assertThat(endOfJava17(read(own, FULL, one))).isEqualTo("2035-01-01");
  }

  private static String endOfJava17(ReleasedVersions lists) {
    return String.valueOf(lists.line("java", "17").orElseThrow().supportEnds());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"kafka.json", "apache-kafka.json", "Kafka (1).JSON", "eol-kafka.json.txt"})
  void the_earlier_api_has_its_product_in_the_name_of_the_file(String name) throws IOException {
    var cycles =
        """
        // Saved by hand
        [{"cycle":"4.0","eol":false,"lts":false}, {"cycle":3.10,"eol":true},
         {"cycle":"3.9","eol":"2026-12-27"}, {"cycle":"3.8","eol":"26 Dec 2026"}, {"cycle":"3.7"},]
        """;
    var lists = read(Files.writeString(folder.resolve(name), cycles, UTF_16));
    assertThat(List.of("4.0.1", "3.10.0", "3.9.1", "3.8.1", "3.7.1", "3.1.0"))
        .map(version -> support(lists, "kafka", version).word())
        .containsExactly("supported", "ended", "supported", "ended", "unknown", "unknown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tomcat.json | [{"cycle":"8.5","eol":                 | ends in the middle
          tomcat.json | [{"cycle":"8.5" "eol":true}]           | line 1, column 17, is not valid JSON
          tomcat.json | [{"cycle":"8.5","eol":"soon"}]         | tomcat 8.5 on "soon"
          tomcat.json | [{"cycle":"8.5"}][{"cycle":"9.4"}]     | its own file
          tomcat.json | {"message":"Product not found"}        | JSON without releases
          tomcat.json | []                                     | JSON without releases
          cycles.json | [{"cycle":"8.5","eol":true}]           | names no product
          nodejs.json | {"result":{"name":"nodejs","releases":[{"isEol":true}]}} | not a known product
          """)
  void a_bad_file_gets_one_line_with_its_cause(String name, String text, String cause)
      throws IOException {
    var file = file(name, text);
    assertThatThrownBy(() -> read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(name, cause)
        .hasMessageNotContaining("\n");
  }

  @Test
  void a_page_of_html_gets_one_line() throws IOException {
    read(file("tomcat.json", "<html>\n" + "<p>Not found</p>\n".repeat(50)));
    assertThat(warnings).singleElement().asString().contains("has no releases");
  }

  @Test
  void many_bad_lines_do_not_flood_the_log() throws IOException {
    read(file("list", "kafka 4.4.0\n" + "kafak 4.4.0\n".repeat(50)));
    assertThat(warnings).hasSize(21).last().asString().endsWith("has 30 more such lines");
  }
}
