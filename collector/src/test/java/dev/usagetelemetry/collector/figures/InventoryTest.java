package dev.usagetelemetry.collector.figures;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.Snapshot;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests what a platform team reads about a mixed fleet, and what others may read of it. */
@Tag("full")
class InventoryTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 12, 26);

  /** Days ago, product, version, Java, insecure, components. */
  private static final String FLEET =
      """
      9 kafka 2.8.2 11 true -
      1 tomcat 8.5.100.0 8 true -
      1 tomcat 8.5.99.0 8 - -
      1 tomcat 8.5.98.0 8 false -
      1 tomcat 8.50.1 - false -
      1 tomcat 8.50.1 - false -
      1 spring-boot 2.3.12.RELEASE 8 true "tomcat":"8.5.43","hikaricp":"3.4.5"
      1 spring-boot 3.5.7 21 - "tomcat":"11.0.14"
      1 spring-boot 3.5.7 21 - "tomcat":"11.0.14","tomcatJdbc":"11.0.14","hikaricp":"6.3.3"
      1 jetty 9.4.53.v20231009 8 true -
      1 jetty 9.4.30.v20200611 8 true -
      1 jetty 9.3.1 8 true -
      1 jetty 9.2.1 8 true -
      1 zookeeper 3.5.9 11 - -
      0 jvm - 21 - -
      """;

  private static final String LIST =
      """
      product,version,end of support
      tomcat,8.5,2024-03-31
      tomcat,8.5.100,
      tomcat,11.0,2030-01-01
      spring-boot,2.3.12,2021-05-20
      java,8,2026-11-30
      java,21,2029-12-31
      """;

  @TempDir static Path folder;

  private static DataFolder data;
  private static Figures own;
  private static Figures published;

  @BeforeAll
  static void storeFleet() throws Exception {
    data = DataFolder.in(folder.resolve("data"));
    var reader = new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));
    var days = FLEET.lines().map(line -> line.split(" ", -1));
    try (var store = DayFiles.withoutExpiry(data, BUILT_IN)) {
      for (var day : days.collect(Collectors.groupingBy(node -> node[0])).entrySet()) {
        var messages = new ArrayList<StoredMessage>();
        for (var node : day.getValue()) {
          messages.add(reader.read(node[1], message(node, messages.size()).getBytes(UTF_8)));
        }
        store.store(TODAY.minusDays(Integer.parseInt(day.getKey())), messages);
      }
    }
    own = figures(1);
    published = figures(2);
  }

  private static String message(String[] node, int number) {
    var parts =
        List.of(
            "\"version\":\"%s\"",
            "\"environment\":{\"javaVersion\":%s}",
            "\"configuration\":{\"insecure\":%s}",
            "\"components\":{%s}");
    var message = new StringBuilder("{\"uptime\":\"%d.00:00:00\"".formatted(2 + number));
    for (var at = 0; at < parts.size(); at++) {
      message.append(node[at + 2].equals("-") ? "" : "," + parts.get(at).formatted(node[at + 2]));
    }
    return message + "}";
  }

  private static Figures figures(int minGroup) throws Exception {
    var list = List.of(Files.writeString(folder.resolve("versions.csv"), LIST));
    var policy = Policies.of(new Threshold(minGroup), list, BUILT_IN, List.of(), false);
    var maker = new FiguresMaker(data, BUILT_IN, policy);
    return new Archive(data, BUILT_IN).read(TODAY, null, files -> maker.make(files, TODAY));
  }

  private static List<String> ask(Figures figures, String sql) throws Exception {
    var query = new Query(data, BUILT_IN, _ -> figures, figures.threshold());
    return query.answer(sql, Snapshot.EMPTY, TODAY).rows().stream()
        .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining(" ")))
        .toList();
  }

  private static ProductFigures product(Figures figures, String id) {
    return figures.products().stream().filter(each -> each.id().equals(id)).findAny().orElseThrow();
  }

  @Test
  void unknown_is_a_group_of_its_own_and_a_product_that_is_gone_does_not_count() throws Exception {
    assertThat(ask(own, "SELECT question, nodes, others, unknown FROM fleet_answers"))
        .containsExactly(
            "reported 14 null null",
            "unrecognized 1 null null",
            "insecure 6 3 5",
            "unsupported 4 null 10",
            // Spring Boot's messages here do not tell their libraries.
            // Two Tomcats lack the section "environment", so their components may be withheld.
            "unsupported_component 1 null 4",
            "unsupported_java 8 3 3");
  }

  @Test
  void a_product_is_listed_by_itself_and_inside_others() throws Exception {
    assertThat(ask(own, "FROM fleet_versions WHERE product IN ('tomcat', 'tomcat-jdbc', 'jvm')"))
        .containsExactly(
            "tomcat 11.0.14 spring-boot 21 2 null null supported 2030-01-01",
            "tomcat 8.50.1 null unknown 2 0 0 unknown null",
            "tomcat 8.5.100 null 8 1 1 0 ended 2024-03-31",
            "tomcat 8.5.99.0 null 8 1 null 1 ended 2024-03-31",
            "tomcat 8.5.98.0 null 8 1 0 0 ended 2024-03-31",
            "tomcat 8.5.43 spring-boot 8 1 null null ended 2024-03-31",
            "tomcat-jdbc 11.0.14 spring-boot 21 1 null null supported 2030-01-01",
            "jvm unknown null 21 1 null 1 unknown null");
  }

  @Test
  void java_is_counted_over_all_products() throws Exception {
    assertThat(ask(own, "FROM fleet_java"))
        .containsExactly(
            "21 3 supported 2029-12-31",
            "11 1 unknown null",
            "8 8 ended 2026-11-30",
            "unknown 2 unknown null");
  }

  @Test
  void a_server_that_does_not_tell_is_not_zero_insecure() {
    assertThat(JsonMapper.shared().writeValueAsString(own.fleet()))
        .contains("[\"Apache ZooKeeper\",1,1,\"3.5.9\",null,0,");
    assertThat(FigureMetrics.text(own).lines())
        .filteredOn(line -> line.contains("fleet_insecure_nodes{product=\"zookeeper\""))
        .singleElement()
        .asString()
        .endsWith("answer=\"unknown\"} 1");
  }

  @Test
  void the_page_of_the_owner_has_it_all() {
    assertThat(Page.html(own))
        .contains(
            "<b>6</b> insecure <small>unknown for 5 more",
            "<b>1</b> not recognized",
            "<td>HikariCP</td><td>3.4.5</td><td>Spring Boot</td>");
  }

  @Test
  void the_owner_sees_unlisted_versions_by_name() throws Exception {
    assertThat(ask(own, "SELECT value FROM groups WHERE field = 'version'"))
        .contains("3.5.7", "8.50.1", "9.4.53.v20231009", "2.3.12")
        .doesNotContain("other");
  }

  @Test
  void an_old_version_is_not_called_one_of_the_latest() {
    assertThat(own.products())
        .flatMap(ProductFigures::headlines)
        .map(Headline::id)
        .doesNotContain("versions.latest");
    assertThat(product(own, "tomcat").headlines())
        .map(headline -> headline.number() + headline.suffix() + " " + headline.words())
        .anySatisfy(words -> assertThat(words).startsWith("60% run").contains("for 40%"));
  }

  @Test
  void others_see_the_line_but_no_version_that_anybody_could_have_posted() throws Exception {
    assertThat(
            ask(
                published,
                "SELECT product, value, installations FROM groups WHERE field = 'version'"))
        .containsExactlyInAnyOrder(
            "tomcat 8.5.x 2", "tomcat other 3", "jetty other 4", "spring-boot other 3");
    assertThat(Page.json(published) + FigureMetrics.text(published))
        .doesNotContain("8.5.99", "8.50", "3.5.7", "11.0.14", "9.4.53");
  }

  @Test
  void others_see_no_figure_of_all_products_and_a_query_says_why() throws Exception {
    var sql = "SELECT * FROM fleet_answers";

    assertThat(ask(published, sql)).isEmpty();
    assertThat(Query.omissions(sql))
        .containsExactly("the table fleet_answers is empty, because it needs --min-group 1");
    assertThat(Page.html(published)).doesNotContain("All products");
  }
}
