package dev.usagetelemetry.collector.population;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Question;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the page says about servers with stored keys that others may have replaced. */
@Tag("full")
class ReplacedServersTest {

  private static final String VULNERABLE = "1.0";
  private static final String FIXED = "1.1";
  private static final String SETUP =
      "\"environment\": {\"javaVersion\": %s}, \"configuration\": {\"insecure\": %s}";

  @TempDir Path folder;
  private JobMq product;

  @BeforeEach
  void open() throws Exception {
    var schema = JobMq.withStoredKeys();
    var settings = schema.withObject("/properties/configuration/properties");
    settings.putObject("insecure").put("type", "boolean");
    settings.putObject("clusterSize").put("type", "integer");
    product = JobMq.in(folder, schema);
  }

  /** Three servers are vulnerable and use a deprecated setting. They leave on three days. */
  @Test
  void a_risk_and_a_deprecated_use_of_the_week_count_after_their_servers_have_lost_their_place()
      throws Exception {
    store(
        7,
        1,
        ago ->
            each(
                5,
                at ->
                    at < 3 && ago > 3 + at
                        ? server(at, 30 - ago, VULNERABLE)
                        : server(100 + at, at < 3 ? 3 + at - ago : 30 - ago, FIXED)));

    var figures = figures();

    assertThat(headlines(figures)).containsExactly("installations 5");
    assertThat(versions(figures)).containsExactly("1.1=5");
    assertThat(text(figures))
        .contains("3 other short-lived or replaced installations with a known vulnerability")
        .contains("TLS To be removed in 9.0. In use 3 of 5 installations")
        .doesNotContain("No installation has a known vulnerability");
    assertThat(FigureMetrics.text(figures))
        .containsPattern("usage_telemetry_exposure.*state=\"unaffected\".* 5\n")
        .doesNotContainPattern("(state=\"affected\"|\"exposed\",answer=\"yes\").* 0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "INSECURE,         1.1, 21, true",
    "UNSUPPORTED,      1.0, 21, false",
    "UNSUPPORTED_JAVA, 1.1,  9, false"
  })
  void a_risk_that_only_a_replaced_server_has_is_unknown_and_the_other_risks_stay_zero(
      Question risk, String version, int java, boolean insecure) throws Exception {
    IntFunction<String> setUp =
        key -> key == 0 ? SETUP.formatted(java, insecure) : SETUP.formatted(21, false);
    store(
        7,
        4,
        ago -> each(5, key -> server(key, 30 - ago, key == 0 ? version : FIXED, setUp.apply(key))));
    store(
        3,
        1,
        ago ->
            each(
                5, at -> server(at + 1, at == 4 ? 3 - ago : 30 - ago, FIXED, setUp.apply(at + 1))));
    var lists = List.of(supportEnds("job-mq", "1.0", "1.1"), supportEnds("java", "9", "21"));

    var figures =
        product.figures(
            Policies.of(new Threshold(1), lists, product.products(), List.of(), false),
            JobMq.TODAY);

    assertThat(figures.inventory().answers())
        .hasSize(3)
        .allSatisfy(each ->
            assertThat(String.valueOf(each.yes()))
                .isEqualTo(each.question() == risk ? "null" : "0"));
    var row = figures.fleet().rows().getFirst();
    assertThat(row.figure(4) == null).as("insecure is empty").isEqualTo(insecure);
    assertThat(row.figure(8) == null)
        .as("support is empty")
        .isEqualTo(risk == Question.UNSUPPORTED);
    assertThat(figures.inventory().versions().getFirst().insecure() == null).isEqualTo(insecure);
  }

  @Test
  void servers_that_never_restart_and_report_every_seventh_day_all_count() throws Exception {
    store(14, 1, ago -> each(3, at -> server(10 * (ago % 7) + at, 30 - ago, FIXED)));

    assertThat(headlines(figures())).containsExactly("installations 21");
  }

  @Test
  void a_new_server_shows_with_its_first_message() throws Exception {
    store(4, 1, ago -> each(5, at -> server(at, 30 - ago, VULNERABLE)));
    product.store(JobMq.TODAY, List.of(server(100, 0, FIXED)));

    var figures = figures();

    assertThat(headlines(figures)).containsExactly("installations 6");
    assertThat(versions(figures)).containsExactly("1.1=1", "1.0=5");
  }

  @Test
  void the_containers_of_today_replace_as_many_as_on_other_days() throws Exception {
    store(7, 0, ago -> each(30, at -> container(at, ago, ago == 0 ? FIXED : VULNERABLE)));

    var figures = figures();

    assertThat(headlines(figures)).containsExactly("installations 30");
    assertThat(versions(figures)).containsExactly("1.1=30");
    assertThat(text(figures)).contains("10 of them seen on one day only");
  }

  @Test
  void replaced_containers_are_no_news_and_have_not_stopped_reporting() throws Exception {
    store(
        16,
        1,
        ago -> {
          var all = new ArrayList<>(each(100, at -> server(at, 30 - ago, FIXED)));

          all.addAll(
              each(
                  90,
                  at ->
                      server(
                          1000 * (1 + (30 - ago + at) / 9) + at, (30 - ago + at) % 9, VULNERABLE)));
          return all;
        });

    var figures = figures();

    assertThat(figures.products().get(0).changes()).isEmpty();
    assertThat(figures.fleet().rows().get(0).figure(6)).as("stopped reporting").isNull();
  }

  /** Half of 200 servers had the setting. Four days ago, servers without it took their place. */
  @Test
  void a_setting_that_has_left_with_replaced_servers_is_a_change_only_on_a_private_page()
      throws Exception {
    store(
        29,
        1,
        ago ->
            each(
                200,
                at ->
                    at < 100 && ago <= 4
                        ? server(1000 + at, 4 - ago, FIXED)
                        : server(at, 30 - ago, at < 100 ? VULNERABLE : FIXED)));

    assertThat(figures().products().getFirst().changes())
        .anyMatch(each -> each.endsWith("TLS yes: 0% of the nodes on 2026-11-26, down from 50%"));
    assertThat(
            product
                .figures(Policies.of(new Threshold(20)), JobMq.TODAY)
                .products()
                .getFirst()
                .changes())
        .isEmpty();
  }

  /** Each of 30 clusters of three nodes has the deprecated setting on one node. */
  @Test
  void thirty_users_are_not_fewer_than_20_if_their_clusters_are_unknown() throws Exception {
    IntFunction<String> setUp =
        key ->
            "\"configuration\": {\"clusterSize\": 3, \"webSocketTls\": %s}".formatted(key % 3 == 0);
    store(7, 1, ago -> each(90, key -> server(key, 30 - ago, FIXED, setUp.apply(key))));

    var figures = product.figures(Policies.of(new Threshold(20)), JobMq.TODAY);

    assertThat(text(figures)).contains("In use some installations", "7 days: some installations");
  }

  /**
   * Each of 30 clusters of three nodes had one vulnerable node. Single servers took their place.
   */
  @Test
  void thirty_replaced_clusters_are_not_fewer_than_20() throws Exception {
    var inCluster = "\"configuration\": {\"clusterSize\": 3}";
    store(
        7,
        4,
        ago ->
            each(90, key -> server(key, 30 - ago, key % 3 == 0 ? VULNERABLE : FIXED, inCluster)));
    store(3, 1, ago -> each(40, key -> server(100 + key, 3 - ago, FIXED)));

    assertThat(text(figures(20)))
        .contains("some other short-lived or replaced installations with a known vulnerability");
  }

  /**
   * Server 1 stays insecure. The insecure server 0 differs from it, and was replaced by a secure
   * one.
   */
  @ParameterizedTest
  @CsvSource({"1.0, 21", "1.1, 17"})
  void a_version_on_a_java_shows_no_zero_if_its_replaced_server_was_insecure(
      String version, int java) throws Exception {
    IntFunction<String> withKey =
        key ->
            server(
                key,
                20,
                key == 1 ? version : FIXED,
                SETUP.formatted(key == 1 ? java : 21, key <= 1));
    store(7, 4, ago -> each(5, withKey));
    store(3, 1, ago -> each(5, at -> withKey.apply(at + 1)));

    assertThat(figures().inventory().versions())
        .extracting(each -> each.version() + " on " + each.java() + "=" + each.insecure())
        .containsExactly("1.1 on 21=null", version + " on " + java + "=1");
  }

  /** Three newcomers report while they are off. */
  @Test
  void servers_that_restart_each_night_still_count_when_they_are_off_for_the_first_time()
      throws Exception {
    store(
        9,
        1,
        ago ->
            each(
                8,
                at ->
                    at < 5
                        ? server(at, 30 - ago, FIXED)
                        : ago > 3 ? server(at, 0, VULNERABLE) : server(100 + at, 3 - ago, FIXED)));

    assertThat(versions(figures())).containsExactly("1.1=8", "1.0=3");
  }

  @Test
  void a_test_run_whose_message_is_stored_again_after_midnight_does_not_stay_for_a_week()
      throws Exception {
    // Each day has one new test run, and the retry of the run before.
    store(
        7,
        1,
        ago -> {
          var all = new ArrayList<>(each(5, at -> server(at, 30 - ago, FIXED)));
          all.addAll(each(2, at -> server(100 + ago + at, 0, FIXED)));
          return all;
        });

    assertThat(headlines(figures())).containsExactly("installations 7");
  }

  private Path supportEnds(String subject, String ended, String supported) throws Exception {
    return Files.writeString(
        Files.createDirectories(folder.resolve("support")).resolve(subject + ".json"),
        """
        [{"cycle": "%s", "eol": "2020-01-01"}, {"cycle": "%s", "eol": "2099-01-01"}]
        """
            .formatted(ended, supported));
  }

  private void store(int firstAgo, int lastAgo, IntFunction<List<String>> ofDay) throws Exception {
    for (var ago = firstAgo; ago >= lastAgo; ago--) {
      product.store(JobMq.TODAY.minusDays(ago), ofDay.apply(ago));
    }
  }

  private static List<String> each(int servers, IntFunction<String> message) {
    return IntStream.range(0, servers).mapToObj(message).toList();
  }

  /** Returns the message of a container that gets a new key every third day. */
  private static String container(int at, int ago, String version) {
    var day = 30 - ago + at;
    return server(1000 * (day / 3) + at, day % 3, version);
  }

  /** Only the vulnerable version has the deprecated setting. */
  private static String server(int key, int daysUp, String version) {
    var setting = "\"configuration\": {\"webSocketTls\": %s}";
    return server(key, daysUp, version, setting.formatted(version.equals(VULNERABLE)));
  }

  private static String server(int key, int daysUp, String version, String sections) {
    return """
    {"version": "%s", "uptime": "%s01:00:00", "cluster": {"nodeId": "%s"}, %s}
    """
        .formatted(
            version,
            daysUp == 0 ? "" : daysUp + ".",
            new UUID(0x8000, Long.MIN_VALUE + key),
            sections);
  }

  private Figures figures() throws Exception {
    return figures(1);
  }

  private Figures figures(int minGroup) throws Exception {
    var record = Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=" + FIXED);
    var file = Files.writeString(folder.resolve("osv.json"), record);
    var advisories = Osv.read("job-mq", file, product.products(), _ -> {});
    return product.figures(
        Policies.withAdvisories(Policies.of(new Threshold(minGroup)), advisories), JobMq.TODAY);
  }

  private static List<String> headlines(Figures figures) {
    return figures.products().getFirst().headlines().stream()
        .filter(each -> List.of("installations", "tests").contains(each.id()))
        .map(each -> each.id() + " " + each.number())
        .toList();
  }

  private static List<String> versions(Figures figures) {
    List<Row> bars = figures.products().getFirst().chart("version").orElseThrow().rows();
    return bars.stream().map(row -> row.name() + "=" + row.figure(1)).toList();
  }

  private static String text(Figures figures) {
    return Page.html(figures).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
  }
}
