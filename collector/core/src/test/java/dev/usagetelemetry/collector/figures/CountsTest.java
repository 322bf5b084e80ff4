package dev.usagetelemetry.collector.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.fields.Total;
import dev.usagetelemetry.collector.figures.use.Bound;
import dev.usagetelemetry.collector.figures.use.Use;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the page makes of uses, peaks, totals, tallies and lists, from few messages. */
@Tag("full")
class CountsTest {

  private static final LocalDate DAY = JobMq.TODAY.minusDays(1);

  private static final String A_DAY = "'uptime':'9.01:00:00','countedFor':'1.00:00:00',";
  private static final String AN_HOUR = "'uptime':'01:00:00','countedFor':'01:00:00',";
  private static final String EXACT = "'environment':{'javaVersion':21},";

  @TempDir Path folder;

  private JobMq product;

  @BeforeEach
  void open() throws IOException {
    product = new JobMq(folder, JobMq.SCHEMA);
  }

  @Test
  void an_hour_after_a_start_stands_for_a_day() throws Exception {
    send(DAY.minusDays(1), 0, 40, _ -> A_DAY + EXACT + "'deliveries':240");
    send(DAY, 0, 40, _ -> A_DAY + EXACT + "'deliveries':240");
    send(DAY, 30, 40, _ -> AN_HOUR + EXACT + "'deliveries':10");
    send(DAY, 100, 150, _ -> AN_HOUR + EXACT + "'deliveries':999");

    var figures = figures(1);

    var uses = 40 * 240L + 50 * 999 * 24;
    assertThat(figures.uses())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("deliveries", "installations", 90L, 100.0, uses, null));
    assertThat(chart(figures, "daily:deliveries").rows())
        .map(Row::values)
        .containsExactly(List.of("2026-11-25", 9_600L), List.of("2026-11-26", uses));
    assertThat(chart(figures, "deliveries").rows())
        .map(Row::values)
        .as("the bars have everybody")
        .containsExactly(List.of("200 to 499", 40L, 44.4), List.of("20k to 50k", 50L, 55.6));
  }

  @Test
  void a_rare_use_counts_for_a_week_and_only_a_reported_use_makes_a_user() throws Exception {
    for (var day : List.of(DAY.minusDays(5), DAY)) {
      send(
          day,
          0,
          40,
          node -> A_DAY + EXACT + "'backups':" + (node < 10 && !day.equals(DAY) ? 1 : 0));
      send(day, 40, 80, _ -> AN_HOUR + EXACT + "'backups':0");
    }

    assertThat(figures(1).uses())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("backups", "installations", 10L, 12.5, 0L, null));
  }

  /** Each of the 21 servers without ids makes one backup a week, so a day shows only 3 users. */
  @Test
  void users_without_ids_make_a_lower_bound_even_if_most_servers_have_ids() throws Exception {
    for (var back = 6; back >= 0; back--) {
      send(DAY.minusDays(back), 0, 40, _ -> A_DAY + EXACT + "'backups':0");
      var withoutIds = new ArrayList<String>();
      for (var node = 0; node < 21; node++) {
        var backups = node % 7 == back ? 1 : 0;
        withoutIds.add(
            ("{'version':'1.0'," + A_DAY + EXACT + "'backups':" + backups + "}")
                .replace('\'', '"'));
      }
      product.store(DAY.minusDays(back), withoutIds);
    }

    assertThat(figures(1).uses()).map(Use::bound).containsExactly(Bound.LOWER);
  }

  @Test
  void daily_test_runs_with_ids_leave_the_users_exact() throws Exception {
    for (var back = 6; back >= 0; back--) {
      send(DAY.minusDays(back), 0, 40, _ -> A_DAY + EXACT + "'backups':0");
      send(DAY.minusDays(back), 100 + back, 101 + back, _ -> AN_HOUR + EXACT + "'backups':1");
    }

    assertThat(figures(1).uses()).map(Use::bound).containsExactly(Bound.EXACT);
  }

  @Test
  void coarse_counts_give_a_range() throws Exception {
    send(DAY, 0, 30, _ -> A_DAY + "'deliveries':200,'queues':{'count':5}");

    var figures = figures(20);

    assertThat(figures.uses())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("deliveries", "installations", 30L, 100L, 6_000L, 15_000L));
    assertThat(figures.totals())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("queues.count", "", 150L, 270L, null));
    assertThat(chart(figures, "queues.count").words()).endsWith("Sum over nodes: 150 to 270.");
  }

  @Test
  void few_users_and_one_large_node_are_hidden_on_the_page_in_metrics_and_in_queries()
      throws Exception {
    send(
        DAY,
        0,
        100,
        node ->
            A_DAY
                + EXACT
                + "'backups':%d,'deliveries':%d,'queues':{'count':%d,'size':%d},'clients':{%s'2.0':1}"
                    .formatted(
                        node < 19 ? 7777 : 0,
                        node < 47 ? 1234 : 0,
                        node < 19 ? 7777 : 0,
                        node == 0 ? Long.MAX_VALUE : 1,
                        node < 19 ? "'7.7.7':5," : ""));

    var figures = product.figures(Policies.of(new Threshold(20)), JobMq.TODAY);

    assertThat(figures.products().getFirst().uses())
        .map(CountsTest::values)
        .containsExactly(
            Arrays.asList("deliveries", "installations", 40L, 30L, 58_000L, null),
            Arrays.asList("backups", "installations", null, null, null, null));
    assertThat(figures.products().getFirst().totals())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("clients", "2.0", 100L, null, null));
    assertThat(Page.json(figures)).doesNotContain("7.7.7", "daily:backups");
    assertThat(FigureMetrics.text(figures))
        .contains(
            "feature_uses_per_day{product=\"job-mq\",field=\"deliveries\",bound=\"lower\"} 58000\n")
        .contains(
            "feature_users_percent{product=\"job-mq\",field=\"deliveries\",among=\"installations\"} 30\n",
            "feature_users_percent_at_most{product=\"job-mq\",field=\"deliveries\",among=\"installations\"} 49\n")
        .contains(
            "summed{product=\"job-mq\",field=\"clients\",version=\"2.0\",over=\"nodes\",bound=\"lower\"} 100\n")
        .contains(
            "feature_users_fewer_than{product=\"job-mq\",field=\"backups\",among=\"installations\"} 20\n")
        .doesNotContainPattern("feature_\\w+(?<!fewer_than)\\{.*backups");
    assertThat(
            product
                .ask(
                    "SELECT field, per_day FROM uses UNION ALL SELECT field, over_nodes FROM totals",
                    20)
                .rows())
        .containsExactlyInAnyOrder(
            List.of("deliveries", 58_000L),
            Arrays.asList("backups", null),
            List.of("clients", 100L));
  }

  @Test
  void what_every_node_of_a_cluster_reports_is_also_summed_once_for_the_cluster() throws Exception {
    var members = "'gossip':{'%s':'Alive','%s':'Alive'},";
    send(
        DAY,
        0,
        10,
        node -> A_DAY + EXACT + members.formatted(id(node), id(node ^ 1)) + "'queues':{'count':7}");

    var figures =
        product
            .figures(Policies.of(new Threshold(1), List.of("queues.count"), false), JobMq.TODAY)
            .products()
            .getFirst();

    assertThat(figures.totals())
        .map(CountsTest::values)
        .containsExactly(Arrays.asList("queues.count", "", 70L, null, 35L));
    assertThat(chart(figures, "sum:queues.count").rows())
        .map(Row::values)
        .containsExactly(List.of("2026-11-26", 70L));
  }

  @Test
  void an_empty_tally_or_list_means_none_and_a_missing_one_is_absent() throws Exception {
    send(
        DAY,
        0,
        1,
        _ ->
            A_DAY
                + EXACT
                + "'jobs':{'Running':3},'plugins':{'Ldap':'1.2'},'clients':{'5.9':2,'5.10':4}");
    send(DAY, 1, 4, _ -> A_DAY + EXACT + "'jobs':{},'plugins':{},'clients':{}");
    send(DAY, 4, 10, _ -> A_DAY + EXACT + "'connections':{'peak':12}");

    var figures = figures(1);

    assertThat(chart(figures, "jobs.Running").rows())
        .map(Row::values)
        .containsExactly(
            List.of("0", 3L, 30.0), List.of("2 to 4", 1L, 10.0), List.of("absent", 6L, 60.0));
    assertThat(chart(figures, "plugins.Ldap").rows())
        .map(Row::values)
        .containsExactly(
            List.of("absent", 6L, 60.0), List.of("none", 3L, 30.0), List.of("1.2", 1L, 10.0));
    assertThat(chart(figures, "clients").rows())
        .map(Row::values)
        .containsExactly(
            Arrays.asList("5.10", 1L, 25.0, 4L, null), Arrays.asList("5.9", 1L, 25.0, 2L, null));
    assertThat(chart(figures, "connections.peak").words())
        .contains("The peak since")
        .doesNotContain("Sum");
    assertThat(figures.charts()).extracting(Chart::id).doesNotContain("countedFor");
  }

  @Test
  void people_read_whole_units_and_the_vendors_spelling() throws Exception {
    var settings =
        "'configuration':{'sessionExpiry':%d,'webSocketTls':true},'queues':{'size':60000000000}";
    send(DAY, 0, 2, node -> A_DAY + EXACT + settings.formatted(node == 0 ? -1 : 4_294_967_295L));

    var figures = figures(1);

    assertThat(chart(figures, "configuration.sessionExpiry").labels())
        .containsExactly("unset or unlimited", "63 years to 160 years");
    assertThat(chart(figures, "queues.size").labels()).containsExactly("50 GB to 100 GB");
    assertThat(chart(figures, "queues.size").words()).endsWith("Sum over nodes: 120 GB.");
    assertThat(chart(figures, "configuration.webSocketTls").title())
        .isEqualTo("Configuration: WebSocket TLS");
  }

  /** A cluster of three has 6 queues, and one of its nodes has restarted. */
  @Test
  void without_ids_a_sum_says_that_restarts_add_to_it(@TempDir Path schemas) throws Exception {
    var schema = JobMq.withDeprecations();
    schema
        .withObject("/properties/configuration/properties")
        .set("clusterSize", schema.at("/properties/queues/properties/count"));
    product =
        new JobMq(folder, Files.writeString(schemas.resolve("job-mq.json"), schema.toString()));
    var message = "{'uptime':'01:00:0%d',%s'configuration':{'clusterSize':3},'queues':{'count':6}}";
    product.store(
        DAY,
        IntStream.range(0, 4)
            .mapToObj(start -> message.formatted(start, EXACT).replace('\'', '"'))
            .toList());

    assertThat(chart(figures(1), "queues.count").words())
        .contains("Sum over nodes: 24.", "may be too high", "once for each of its starts");
  }

  @Test
  void the_heap_has_a_unit_and_a_release_its_distribution() throws Exception {
    send(
        DAY,
        0,
        1,
        _ ->
            A_DAY
                + "'environment':{'maxHeap':4294967296,'linuxDistribution':'Ubuntu','linuxRelease':24}");

    var figures = figures(1);

    assertThat(chart(figures, "environment.maxHeap").labels()).containsExactly("2 GB to 5 GB");
    assertThat(chart(figures, "environment.linuxRelease").rows())
        .map(Row::values)
        .containsExactly(List.of("Ubuntu 24", 1L, 100.0));
  }

  @Test
  void a_count_that_covers_no_time_has_users_but_no_rate() throws Exception {
    send(
        DAY,
        0,
        1,
        _ ->
            "'uptime':'00:00:00','countedFor':'00:00:00','deliveries':5,'backups':"
                + Long.MAX_VALUE);
    send(DAY, 1, 2, _ -> "'uptime':'00:00:01','countedFor':'00:00:01','backups':" + Long.MAX_VALUE);

    assertThat(figures(1).uses())
        .map(CountsTest::values)
        .containsExactly(
            Arrays.asList("deliveries", "installations", 1L, 100.0, null, null),
            Arrays.asList("backups", "installations", 2L, 100.0, null, null));
  }

  private void send(LocalDate day, int from, int to, IntFunction<String> fields) throws Exception {
    var message = "{'version':'1.0','cluster':{'nodeId':'%s'},%s}";
    product.store(
        day,
        IntStream.range(from, to)
            .mapToObj(node -> message.formatted(id(node), fields.apply(node)).replace('\'', '"'))
            .toList());
  }

  private static List<Object> values(Use use) {
    return Row.named(use.field())
        .withText(use.among())
        .with(use.users())
        .with(use.percent())
        .with(use.perDay())
        .with(use.perDayAtMost())
        .values();
  }

  private static List<Object> values(Total total) {
    return Row.named(total.field())
        .withText(total.version())
        .with(total.overNodes())
        .with(total.atMost())
        .with(total.overInstallations())
        .values();
  }

  private static String id(int node) {
    return "00000000-0000-8000-8000-%012d".formatted(node);
  }

  private ProductFigures figures(int minGroup) throws Exception {
    return product.figures(Policies.of(new Threshold(minGroup)), JobMq.TODAY).products().getFirst();
  }

  private static Chart chart(ProductFigures figures, String id) {
    return figures.charts().stream()
        .filter(chart -> chart.id().equals(id))
        .findFirst()
        .orElseThrow();
  }
}
