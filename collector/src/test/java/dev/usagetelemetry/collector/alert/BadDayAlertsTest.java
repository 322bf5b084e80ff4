package dev.usagetelemetry.collector.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the alerts on days that are hidden, quiet, damaged or thin. */
class BadDayAlertsTest {

  private static final LocalDate MONDAY = LocalDate.parse("2026-11-23");
  private static final PublicationPolicy PUBLIC = Policies.of(new Threshold(20));

  private StoredDays days;

  @BeforeEach
  void createFolder(@TempDir Path folder) throws Exception {
    days = new StoredDays(folder);
  }

  @Test
  void a_version_that_has_vanished_beside_rare_ones_raises_an_alert() throws Exception {
    var others = new ArrayList<>(StoredDays.servers("1.0.0", 1700));
    IntStream.range(0, 30)
        .forEach(minor -> others.addAll(StoredDays.servers("0." + minor + ".0", 5)));
    days.store("jetty", MONDAY.minusDays(8), others);
    days.store("jetty", MONDAY.minusDays(8), StoredDays.servers("2.0.0", 400));
    days.store("jetty", MONDAY.minusDays(1), others);

    assertThat(days.alerts(PUBLIC, MONDAY))
        .containsExactly("Eclipse Jetty 2.0.0: 0 nodes on 2026-11-22, after 400 a week before");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void a_quiet_weekend_raises_no_alert_but_a_silent_monday_does(int onWeekends) throws Exception {
    for (var ago = 14; ago > 0; ago--) {
      var day = MONDAY.minusDays(ago);
      days.store(
          "jetty",
          day,
          StoredDays.servers("1.0.0", day.getDayOfWeek().getValue() > 5 ? onWeekends : 110));
    }

    assertThat(days.alerts(PUBLIC, MONDAY.minusDays(1))).isEmpty();
    assertThat(days.alerts(PUBLIC, MONDAY)).isEmpty();
    assertThat(days.alerts(PUBLIC, MONDAY.plusDays(1)))
        .containsExactly(
            "Eclipse Jetty: no node has reported since "
                + MONDAY.minusDays(onWeekends == 0 ? 3 : 1));
    assertThat(days.alerts(PUBLIC, MONDAY.plusDays(30))).isEmpty();
  }

  @Test
  @ExpectedWarnings("cannot be read")
  void a_damaged_day_is_named_as_the_cause() throws Exception {
    days.store("jetty", MONDAY.minusDays(5), StoredDays.servers("1.0.0", 100));
    days.store("jetty", MONDAY.minusDays(4), StoredDays.servers("1.0.0", 100));
    days.damage("jetty", MONDAY.minusDays(4));

    assertThat(days.alerts(PUBLIC, MONDAY.minusDays(3)))
        .containsExactly("Eclipse Jetty: the stored messages of 2026-11-19 cannot be read");
  }

  @Test
  void a_thin_day_after_a_long_outage_is_compared_with_the_time_before_it() throws Exception {
    for (var ago = 18; ago > 11; ago--) {
      days.store("jetty", MONDAY.minusDays(ago), StoredDays.servers("1.0.0", 200));
    }
    days.store("jetty", MONDAY.minusDays(1), StoredDays.servers("1.0.0", 60));

    assertThat(days.alerts(PUBLIC, MONDAY))
        .containsExactly("Eclipse Jetty: 60 nodes on 2026-11-22, after 200 on 2026-11-08");
  }

  @Test
  void a_product_that_is_too_small_for_the_page_raises_no_alert() throws Exception {
    days.store("jetty", MONDAY.minusDays(8), StoredDays.servers("1.0.0", 19));
    days.store("jetty", MONDAY.minusDays(1), StoredDays.servers("1.0.0", 1));

    assertThat(days.alerts(PUBLIC, MONDAY)).isEmpty();
    assertThat(days.alerts(Policies.of(new Threshold(1)), MONDAY)).hasSize(2);
  }

  @Test
  void servers_that_were_replaced_on_the_last_day_are_no_loss() throws Exception {
    for (var ago = 9; ago > 0; ago--) {
      var isReplaced = ago == 1;
      var first = isReplaced ? 1000 : 0;
      days.store(
          "kafka",
          MONDAY.minusDays(ago),
          IntStream.range(first, first + 100)
              .mapToObj(node -> StoredDays.broker("4.0.0", node, node, 1))
              .map(message -> isReplaced ? message.replace("40.00:00:00", "01:00:00") : message)
              .toList());
    }

    assertThat(days.alerts(PUBLIC, MONDAY)).isEmpty();
  }

  @Test
  void servers_that_all_restart_each_night_are_watched() throws Exception {
    var young = "{\"version\": \"1.0.0\", \"uptime\": \"01:00:00\"}";
    for (var ago = 9; ago > 0; ago--) {
      days.store("jetty", MONDAY.minusDays(ago), Collections.nCopies(ago == 1 ? 75 : 250, young));
    }

    assertThat(days.alerts(PUBLIC, MONDAY))
        .containsExactly("Eclipse Jetty: 75 nodes on 2026-11-22, after 250 a week before");
  }

  @Test
  void test_runs_are_watched_only_on_request() throws Exception {
    days.store("jetty", MONDAY.minusDays(8), StoredDays.servers("1.0.0", 100));
    days.store(
        "jetty",
        MONDAY.minusDays(8),
        Collections.nCopies(120, "{\"version\": \"1.0.0\", \"uptime\": \"01:00:00\"}"));
    days.store("jetty", MONDAY.minusDays(1), StoredDays.servers("1.0.0", 100));

    assertThat(days.alerts(PUBLIC, MONDAY)).isEmpty();
    assertThat(days.alerts(Policies.of(new Threshold(20), List.of(), true), MONDAY))
        .containsExactly("Eclipse Jetty: 100 nodes on 2026-11-22, after 220 a week before");
  }
}
