package dev.usagetelemetry.collector.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bound holds in spite of rounding, and two figures about one thing agree. */
class BoundsTest {

  private static final LocalDate TODAY = LocalDate.parse("2026-11-27");
  private static final PublicationPolicy PUBLIC = Policies.of(new Threshold(20));

  private StoredDays days;

  @BeforeEach
  void createFolder(@TempDir Path folder) throws Exception {
    days = new StoredDays(folder);
  }

  @Test
  void at_least_is_never_said_of_a_number_that_was_rounded_up() throws Exception {
    var tomcat =
        "{\"version\": \"9.0.100\", \"uptime\": \"9.00:00:00\", \"configuration\": {\"enableApr\": %s}}";
    for (var ago = 2; ago > 0; ago--) {
      days.store(
          "tomcat",
          TODAY.minusDays(ago),
          IntStream.range(0, 220).mapToObj(at -> tomcat.formatted(at < 30)).toList());
    }

    assertThat(Page.html(days.figures(PUBLIC, TODAY)))
        .contains("at least 13%", "about 40 of 220 installations at a time")
        .doesNotContain("at least 18%");
    assertThat(days.ask("removals", 20, TODAY).csv()).contains("40,,\"rounded_lower\"");
    assertThat(days.ask("removals", 1, TODAY).csv()).contains("30,,\"lower\"");
  }

  @Test
  void a_rounded_number_of_users_is_not_called_exact() throws Exception {
    days.store(
        "kafka",
        TODAY.minusDays(1),
        IntStream.range(0, 200).mapToObj(at -> withZooKeeper(at, at < 90)).toList());

    assertThat(days.ask("removals", 20, TODAY).csv()).contains("100,,\"rounded\"");
    assertThat(days.ask("removals", 1, TODAY).csv()).contains("90,,\"exact\"");
  }

  @Test
  void the_chart_of_features_has_no_more_users_than_there_are() throws Exception {
    var broker =
        "{\"version\": \"4.4.0\", \"uptime\": \"9.00:00:00\", \"countedFor\": \"1.00:00:00\", \"transactions\": {\"Commit\": %d}}";
    for (var ago = 2; ago > 0; ago--) {
      days.store(
          "kafka",
          TODAY.minusDays(ago),
          IntStream.range(0, 400).mapToObj(at -> broker.formatted(at < 298 ? 1 : 0)).toList());
    }

    assertThat(
            days.figures(PUBLIC, TODAY)
                .products()
                .getFirst()
                .chart("uses:all")
                .orElseThrow()
                .rows())
        .filteredOn(row -> row.name().equals("transactions.Commit"))
        .map(row -> row.texts().subList(1, 3))
        .containsExactly(List.of("290", "72"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void servers_without_ids_that_lack_a_deprecated_field_are_not_counted_as_reporting_it(int daysAgo)
      throws Exception {
    var brokers =
        IntStream.range(0, 138)
            .mapToObj(
                at -> at < 136 ? withZooKeeper(at, at < 13) : StoredDays.broker("3.9.1", at, 0, 1))
            .toList();
    var reporting =
        "{\"version\": \"3.9.1\", \"uptime\": \"9.00:00:00\", \"configuration\": {\"zooKeeper\": false}}";
    days.store("kafka", TODAY.minusDays(daysAgo + 1), brokers);
    days.store("kafka", TODAY.minusDays(daysAgo + 1), Collections.nCopies(5, reporting));
    days.store("kafka", TODAY.minusDays(daysAgo), brokers);
    days.store("kafka", TODAY.minusDays(daysAgo), StoredDays.servers("3.9.0", 5));

    var product = days.figures(Policies.of(new Threshold(1)), TODAY).products().getFirst();

    var week = product.deprecations().getFirst().lately();
    var bars = product.chart("configuration.zooKeeper").orElseThrow().rows();
    assertThat(bars).map(row -> row.name() + " " + row.figure(1)).contains("yes 13", "absent 7");
    assertThat(week.users()).hasToString("13");
    assertThat(week.reporting()).hasToString(daysAgo == 1 ? "136" : "141");
    assertThat(week.notReporting()).hasToString("7");
  }

  @Test
  void rare_values_that_enough_clusters_have_on_one_node_are_not_called_fewer_than_20()
      throws Exception {
    var brokers =
        IntStream.range(0, 300)
            .mapToObj(at ->
                StoredDays.broker(
                    at % 5 == 0 && at < 150 ? "3." + at % 3 + ".0" : "4.4.0", at / 5, at % 5, 5));
    days.store("kafka", TODAY.minusDays(1), brokers.toList());

    var chart = days.figures(PUBLIC, TODAY).products().getFirst().chart("version").orElseThrow();

    assertThat(chart.rows()).map(Row::name).containsExactly("4.4.0", "other");
    assertThat(chart.installations()).hasToString("[60, 30]");
  }

  private static String withZooKeeper(int broker, boolean isOn) {
    return StoredDays.broker("3.9.1", broker, 0, 1)
        .replace("\"clusterSize\"", "\"zooKeeper\": " + isOn + ", \"clusterSize\"");
  }
}
