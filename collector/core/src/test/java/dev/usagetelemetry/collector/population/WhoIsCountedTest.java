package dev.usagetelemetry.collector.population;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Who is an installation, who is short-lived, and what the first headlines say about them. */
@Tag("full")
class WhoIsCountedTest {

  private static final LocalDate LAST = JobMq.TODAY.minusDays(1);
  private static final String HOUR = "01:00:00";
  private static final String DAYS = "9.01:00:00";

  @TempDir Path folder;
  private JobMq product;

  @BeforeEach
  void open() throws Exception {
    var schema = JsonMapper.shared().readTree(JobMq.SCHEMA);
    schema
        .withObject("/properties/cluster/properties/nodeState")
        .putArray("enum")
        .add("Single")
        .add("Client");
    product =
        new JobMq(
            folder.resolve("data"),
            Files.writeString(folder.resolve("job-mq.json"), schema.toString()));
  }

  @Test
  void a_server_that_was_seen_before_its_restart_is_no_test_and_tests_are_in_the_bars()
      throws Exception {
    product.store(
        LAST.minusDays(1),
        List.of(server(1, DAYS, "1.0"), server(2, DAYS, "1.0"), server(3, HOUR, "1.0")));
    product.store(LAST, lastDay());

    var figures = figures(1, false);

    assertThat(headlines(figures)).containsExactly("installations 6");
    assertThat(figures.headlines().getFirst().words()).endsWith(", 2 of them seen on one day only");
    assertThat(figures.chart("version").orElseThrow().rows())
        .map(row -> row.name() + "=" + row.figure(1))
        .containsExactly("1.2=2", "1.1=1", "1.0=3");
    assertThat(figures(3, false).headlines().getFirst().words())
        .as("too few to be set apart")
        .doesNotContain("of them");
  }

  @Test
  void a_newcomer_counts_in_the_headline_and_in_the_line_and_is_lasting_once_it_reports_again()
      throws Exception {
    product.store(LAST.minusDays(1), List.of(server(1, DAYS, "1.0")));
    product.store(LAST, List.of(server(1, DAYS, "1.0"), server(2, HOUR, "1.0")));
    var before = figures(1, false);
    product.store(JobMq.TODAY, List.of(server(2, HOUR, "1.0")));

    assertThat(Stream.of(before, figures(1, false)))
        .map(each ->
            headlines(each)
                + " "
                + each.headlines().getFirst().words().contains("1 of them")
                + " "
                + each.chart("installations").orElseThrow().rows().get(1).figure(1))
        .containsExactly("[installations 2] true 2", "[installations 2] false 2");
  }

  @Test
  void nobody_is_a_test_after_a_single_day() throws Exception {
    product.store(LAST, lastDay());

    var headline = figures(1, false).headlines().getFirst();

    assertThat(headline.number() + " " + headline.words()).isEqualTo("6 installations on " + LAST);
  }

  @Test
  void clients_are_no_installation_even_if_they_list_each_other() throws Exception {
    var client =
        "{'version':'1.0','uptime':'9.01:00:00','cluster':{'nodeId':'%s','nodeState':'Client'},'gossip':{'%s':'Alive','%s':'Alive'}}";
    product.store(
        LAST,
        Stream.concat(
                Stream.of(server(1, DAYS, "1.0")),
                Stream.of(8, 9)
                    .map(node -> client.formatted(id(node), id(8), id(9)).replace('\'', '"')))
            .toList());

    var figures = figures(1, false);

    assertThat(headlines(figures)).containsExactly("installations 1");
    assertThat(figures.nodes()).hasToString("3");
  }

  @Test
  void workers_that_name_their_cluster_are_an_installation_even_if_its_leader_is_silent()
      throws Exception {
    var schema = JsonMapper.shared().readTree(JobMq.SCHEMA);
    var cluster = schema.withObject("/properties/cluster/properties");
    cluster.set("clusterId", cluster.get("nodeId").deepCopy());
    cluster.withObject("/nodeState").putArray("enum").add("Leader").add("Follower");
    cluster.withObject("/nodeState/$defs/leaders").put("const", "one");
    product =
        new JobMq(
            folder.resolve("data"),
            Files.writeString(folder.resolve("job-mq.json"), schema.toString()));
    product.store(
        LAST,
        List.of(
            member(1, 100, "Leader"),
            member(2, 100, "Follower"),
            member(3, 200, "Follower"),
            member(4, 200, "Follower"),
            member(5, 300, "Follower")));

    assertThat(headlines(figures(1, false))).containsExactly("installations 3");
  }

  /** Ten servers run for days, and five restart four times a day. */
  @Test
  void without_ids_the_number_of_installations_says_which_bound_it_is() throws Exception {
    for (var ago = 0; ago < 3; ago++) {
      var old = (9 - ago) + ".01:00:00";
      product.store(
          LAST.minusDays(ago),
          IntStream.range(0, 30)
              .mapToObj(node ->
                  "{\"version\":\"1.0\",\"uptime\":\"%s.%07d\"}"
                      .formatted(node < 10 ? old : HOUR, node))
              .toList());
    }

    assertThat(Stream.of(figures(1, false), figures(1, true)))
        .map(each -> each.headlines().getFirst())
        .map(each -> each.number() + " " + each.words().replaceFirst(" from .*", ""))
        .containsExactly("10 installations or more", "30 installations or fewer at a time");
  }

  /** One server restarts four times a day, so no process has ever been up for a day. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void starts_alone_are_only_a_bound_of_the_installations(int days) throws Exception {
    for (var ago = 0; ago < days; ago++) {
      product.store(
          LAST.minusDays(ago),
          IntStream.range(0, 4)
              .mapToObj(
                  start -> "{\"version\":\"1.0\",\"uptime\":\"%s.%07d\"}".formatted(HOUR, start))
              .toList());
    }

    var headline = figures(1, false).headlines().getFirst();

    assertThat(headline.number() + " " + headline.words())
        .startsWith("4 installations or fewer at a time");
  }

  /** Node 1 has restarted, 2 has updated, 3 is in its first day again, and 5 and 6 are new. */
  private static List<String> lastDay() {
    return List.of(
        server(1, HOUR, "1.0"),
        server(2, HOUR, "1.1"),
        server(3, HOUR, "v1.0"),
        server(4, DAYS, "1.0"),
        server(5, HOUR, "v1.2"),
        server(6, HOUR, "1.2"));
  }

  private static String server(int node, String uptime, String version) {
    return "{'version':'%s','uptime':'%s','cluster':{'nodeId':'%s'}}"
        .formatted(version, uptime, id(node))
        .replace('\'', '"');
  }

  private static String member(int node, int cluster, String state) {
    return "{'version':'1.0','uptime':'%s','cluster':{'nodeId':'%s','clusterId':'%s','nodeState':'%s'}}"
        .formatted(DAYS, id(node), id(cluster), state)
        .replace('\'', '"');
  }

  private static UUID id(int node) {
    return new UUID(0x8000, Long.MIN_VALUE + node);
  }

  private ProductFigures figures(int minGroup, boolean withTests) throws Exception {
    var policy = Policies.of(new Threshold(minGroup), List.of(), withTests);
    return product.figures(policy, JobMq.TODAY).products().getFirst();
  }

  private static List<String> headlines(ProductFigures figures) {
    return figures.headlines().stream()
        .filter(each -> !each.id().startsWith("versions"))
        .map(each -> each.id() + " " + each.number())
        .toList();
  }
}
