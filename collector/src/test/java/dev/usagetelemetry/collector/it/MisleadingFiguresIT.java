package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static dev.usagetelemetry.collector.JobMq.TODAY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads pages in a browser, for fleets whose true numbers could give a false picture. */
@Tag("full")
class MisleadingFiguresIT {

  private static final int PRIVATE = 1;
  private static final int PUBLIC = 20;

  @TempDir static Path profile;
  private static Tab tab;

  @TempDir Path folder;

  @BeforeAll
  static void openBrowser() throws Exception {
    tab = new Browser(profile).open();
    tab.emulate(1280, "light");
  }

  @AfterAll
  static void closeBrowser() {
    tab.close();
  }

  @Test
  void the_first_screen_and_all_products_say_whose_messages_have_stopped_and_when()
      throws Exception {
    store("kafka", 20, 30, node -> "'version':'4.0.0'");
    store("tomcat", 4, 30, node -> "'version':'10.1.1'");
    store("h2", 1, 30, node -> "'version':'2.3.232'");

    assertThat(open(PRIVATE, "tomcat")).contains("The messages stopped after 2026-11-23");
    assertThat(open(PRIVATE, "h2")).doesNotContain("stopped");
    assertThat(open(PRIVATE, "all.products"))
        .contains("Apache Kafka is not counted here. The messages stopped after 2026-11-07")
        .contains("Apache Tomcat: The messages stopped");
  }

  @Test
  void a_fleet_that_rests_on_weekends_has_no_outage() throws Exception {
    for (var ago = 15; ago > 0; ago--) {
      var isWeekend = TODAY.minusDays(ago).getDayOfWeek().getValue() > 5;
      store("kafka", ago, isWeekend ? 20 : 100, node -> "'version':'4.0.0'");
    }

    assertThat(open(PRIVATE, "kafka")).contains("Active installations").doesNotContain("Far fewer");
  }

  @Test
  @ExpectedWarnings("2026-11-25")
  void a_damaged_day_is_named_once_and_is_no_outage() throws Exception {
    for (var ago = 3; ago > 0; ago--) {
      store("kafka", ago, 30, node -> "'version':'4.0.0'");
    }
    Files.writeString(folder.resolve("data/kafka/2026-11-25.parquet"), "damaged");

    assertThat(open(PRIVATE, "kafka")).containsOnlyOnce("2026-11-25");
  }

  @Test
  void a_hidden_group_names_its_unit() throws Exception {
    store(
        "kafka",
        1,
        200,
        node ->
            cluster(node, node < 190 ? 2 : 10)
                + ",'version':'%s'".formatted(node < 190 ? "4.0.0" : "3.9.0"));
    open(PUBLIC, "kafka");

    var chart = chart("version");
    assertThat(chart.text()).contains("share of installations");
    assertThat(chart.texts()).contains("fewer than 20 installations");
    assertThat(chart.rows().get(1)).startsWith("other", "fewer than 20 installations");
  }

  @Test
  void mixed_clusters_are_counted_as_the_page_says() throws Exception {
    // Of 100 clusters, 40 run 4.0.0, 52 run 3.9.0, and 8 run both.
    store(
        "kafka",
        1,
        200,
        node ->
            cluster(node, 2)
                + ",'version':'%s'"
                    .formatted(node < 80 || (node < 96 && node % 2 == 0) ? "4.0.0" : "3.9.0"));

    open(PRIVATE, "kafka");
    assertThat(column(chart("version"), "installations")).containsExactly("48", "60");
    assertThat(chart("version").text()).contains("in several bars");
    open(PUBLIC, "kafka");
    assertThat(column(chart("version"), "installations")).containsExactly("44", "56");
    assertThat(chart("version").text()).contains("The installations are approximate");
    assertThat(tab.evaluate("document.querySelector('.method').textContent"))
        .contains("each counts as a half in both bars");
  }

  @Test
  void the_weeks_of_a_deprecation_are_drawn_only_if_rounding_leaves_them_true() throws Exception {
    var users = List.of(21, 19, 22, 14);
    for (var week = 0; week < users.size(); week++) {
      var using = users.get(week);
      for (var ago : List.of(28 - 7 * week, 22 - 7 * week)) {
        store(
            "kafka",
            ago,
            145,
            node ->
                cluster(node, 1)
                    + ",'version':'3.9.0','configuration':{'zooKeeper':%s}"
                        .formatted(node < using));
      }
    }
    var heights = "[...document.querySelectorAll('.weeks i')].map(bar => bar.style.height).join()";

    open(PRIVATE, "kafka");
    assertThat(tab.evaluate(heights)).isEqualTo("95%,86%,100%,64%");
    assertThat(open(PUBLIC, "kafka")).contains("In use");
    assertThat(tab.evaluate(heights)).isEmpty();
  }

  @Test
  void a_cross_table_of_small_groups_has_ranges_and_no_drawing() throws Exception {
    IntFunction<String> values =
        node ->
            "'version':'%s','configuration':{'insecure':%s}"
                .formatted(
                    node % 2 == 0 ? "4.0.0" : "3.9.0",
                    node % 2 == 0 ? node % 10 < 8 : node % 10 < 4);
    store("kafka", 1, 150, values);

    open(PUBLIC, "kafka");
    var small = chart("configuration.insecure by version");
    assertThat(small.series()).isEmpty();
    assertThat(small.text()).contains("too small for a true drawing");
    assertThat(small.rows())
        .containsExactly(
            List.of("yes", "60 to 79", "20 to 39"), List.of("no", "fewer than 20", "40 to 59"));

    store("tomcat", 1, 1000, values);
    open(PUBLIC, "tomcat");
    assertThat(chart("configuration.insecure by version").series().get("4.0.0"))
        .containsExactly(400.0, 100.0);
  }

  @Test
  void a_chart_that_does_not_follow_the_period_says_which_days_it_has() throws Exception {
    for (var ago : List.of(70, 61, 60, 2, 1)) {
      store(
          "kafka",
          ago,
          3,
          node -> "'version':'4.0.0','countedFor':'1.00:00:00','transactions':{'Commit':5}");
    }

    open(PRIVATE, "kafka");
    assertThat(chart("daily:transactions").text()).contains("begins no earlier than 2026-09-28");
    assertThat(chart("versions.spread").text())
        .contains("Whatever the period, it counts the messages from 2026-09-18 to 2026-11-26");
    assertThat(chart("installations.months").text()).contains("Only whole months are shown");
  }

  @Test
  void the_chart_to_which_out_of_support_leads_marks_the_versions() throws Exception {
    store("kafka", 1, 60, node -> "'version':'%s'".formatted(node < 30 ? "4.0.0" : "3.9.0"));

    open(PUBLIC, "kafka");
    assertThat(tab.evaluate("document.querySelector('[data-statement=UNSUPPORTED] a').hash"))
        .isEqualTo("#kafka/version");
    assertThat(chart("version").texts()).contains("4.0.0", "3.9.0 (no support)");
  }

  @Test
  void small_groups_and_unlisted_values_have_different_names() throws Exception {
    var systems = List.of("Linux", "Linux", "Linux", "Other", "Other", "Other", "Windows", "MacOs");
    for (var ago : List.of(2, 1)) {
      store(
          "kafka",
          ago,
          120,
          node ->
              "'version':'4.0.0','environment':{'operatingSystem':'%s'}"
                  .formatted(systems.get(node % 8)));
    }

    open(PUBLIC, "kafka");
    assertThat(chart("environment.operatingSystem").names())
        .containsOnly("Linux", "unlisted", "other");
    assertThat(chart("trend:environment.operatingSystem").series())
        .containsOnlyKeys("Linux", "unlisted", "other");
  }

  @Test
  void the_share_of_recent_versions_is_a_plain_sentence_in_starts_too() throws Exception {
    store(
        "kafka",
        1,
        300,
        node ->
            "'version':'%s','configuration':{'clusterSize':3}"
                .formatted(node < 150 ? "4.0.0" : "3.9.0"));

    assertThat(open(PRIVATE, "kafka"))
        .contains("50% of starts ran one of the latest three versions: 4.2.0, 4.1.0 or 4.0.0");
  }

  /** Returns the ids of a node in a cluster of this size. */
  private static String cluster(int node, int size) {
    var id = "%08d-0000-8000-8000-000000000000";
    return "'cluster':{'nodeId':'%s','leaderId':'%s'}"
        .formatted(id.formatted(node + 1), id.formatted(node / size * size + 1));
  }

  private void store(String product, int daysAgo, int nodes, IntFunction<String> values)
      throws Exception {
    var reader = new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));
    var messages = new ArrayList<StoredMessage>();
    for (var node = 0; node < nodes; node++) {
      var json = "{'uptime':'90.00:00:00'," + values.apply(node) + "}";
      messages.add(reader.read(product, json.replace('\'', '"').getBytes(UTF_8)));
    }
    try (var store = DayFiles.withoutExpiry(DataFolder.in(folder.resolve("data")), BUILT_IN)) {
      store.store(TODAY.minusDays(daysAgo), messages);
      store.begin(TODAY);
    }
  }

  /** Publishes the stored messages, and returns the text that the browser shows in one view. */
  private String open(int minGroup, String view) throws Exception {
    var releases =
        Files.writeString(
            folder.resolve("versions.txt"),
            """
            kafka 3.9.0 2024-01-01 2025-01-01
            kafka 4.0.0 2026-09-01 2030-01-01
            kafka 4.1.0 2026-10-01 2030-01-01
            kafka 4.2.0 2026-11-01 2030-01-01
            tomcat 3.9.0
            tomcat 4.0.0
            """);
    var policy =
        Policies.of(
            new Threshold(minGroup),
            List.of(releases),
            BUILT_IN,
            List.of("configuration.insecure"),
            false);
    var data = DataFolder.in(folder.resolve("data"));
    var maker = new FiguresMaker(data, BUILT_IN, policy);
    var figures = new Archive(data, BUILT_IN).read(TODAY, null, files -> maker.make(files, TODAY));
    tab.load(
        Files.writeString(folder.resolve("index.html"), Page.html(figures)).toUri() + "#" + view);
    return tab.evaluate("document.querySelector('main').innerText");
  }

  private static ShownChart chart(String id) throws Exception {
    return ShownChart.allIn(tab).stream()
        .filter(chart -> chart.id().equals(id))
        .findAny()
        .orElseThrow();
  }

  private static List<String> column(ShownChart chart, String heading) {
    return chart.rows().stream().map(row -> row.get(chart.headings().indexOf(heading))).toList();
  }
}
