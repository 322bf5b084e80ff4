package dev.usagetelemetry.collector.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs both rules on every day of a fleet whose servers are known. Its office servers are off on
 * weekends, tests run on weekdays, and all servers restart now and then. It has three patch days,
 * one of them when all ids change, and two bursts of tests. Then it loses a version, and later more
 * nodes.
 */
class KnownFleetAlertsTest {

  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;
  private static final int DAYS = 42;

  /** A Monday. All ids change 24 days later. */
  private static final LocalDate FIRST = LocalDate.parse("2026-11-09");

  private static final int CHANGE_OF_IDS = 24;
  private static final int LOSS_OF_A_VERSION = 27;
  private static final int LOSS_OF_NODES = 36;

  private record Report(int server, boolean isTest, String version, long time, long uptime) {}

  @TempDir Path folder;

  private final Random random = new Random(1);
  private final List<Report> reports = new ArrayList<>();
  private int servers;

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"kafka, Apache Kafka", "jetty, Eclipse Jetty"})
  void each_real_loss_raises_an_alert_and_no_other_day_does(String product, String name)
      throws Exception {
    play();
    var days = new StoredDays(folder);
    for (var day = 0; day < DAYS; day++) {
      days.store(
          product,
          FIRST.plusDays(day),
          on(day).map(report -> message(report, product.equals("kafka"))).toList());
    }
    var expected = new ArrayList<String>();
    var raised = new ArrayList<String>();
    for (var day = 0; day < DAYS; day++) {
      for (var alert : days.alerts(Policies.of(new Threshold(20)), FIRST.plusDays(day + 1))) {
        raised.add(day + " " + alert.substring(0, alert.indexOf(':')));
      }
      if (hasLost(day, "", 0.2)) {
        expected.add(day + " " + name);
      }
      for (var version : List.of("1.0.0", "2.0.0")) {
        if (hasLost(day, version, 0.8)) {
          expected.add(day + " " + name + " " + version);
        }
      }
    }

    assertThat(expected).hasSize(7 + 7 + 6);
    assertThat(raised).isEqualTo(expected);
  }

  private boolean hasLost(int day, String version, double share) {
    return day >= 7 && realServers(day, version) < (1 - share) * realServers(day - 7, version);
  }

  private long realServers(int day, String version) {
    return on(day)
        .filter(report -> !report.isTest && report.version.startsWith(version))
        .map(Report::server)
        .distinct()
        .count();
  }

  private Stream<Report> on(int day) {
    return reports.stream()
        .filter(report -> Math.floorDiv(report.time, DAY) == day)
        .sorted(Comparator.comparingLong(Report::time));
  }

  private void play() {
    for (var at = 0; at < 700; at++) {
      var starts = new TreeSet<>(List.of(-DAY - random.nextLong(30 * DAY)));
      random.longs(2, 0, DAYS * DAY).forEach(starts::add);
      // Most servers restart before their daily report on one patch day, and after it on another.
      starts.addAll(
          List.of(
              9 * DAY + 20 * HOUR + random.nextLong(HOUR),
              18 * DAY + random.nextLong(22 * HOUR),
              CHANGE_OF_IDS * DAY + random.nextLong(HOUR)));
      var end = DAY * (at < 250 ? LOSS_OF_A_VERSION : at < 450 ? LOSS_OF_NODES : DAYS);
      starts.add(end);
      for (long start : starts.headSet(end)) {
        run(false, at < 250 ? "2.0.0" : "1.0.0", start, starts.higher(start));
      }
      servers++;
    }
    for (var office = 0; office < 100; office++, servers++) {
      for (var monday = 0; monday < DAYS; monday += 7) {
        run(false, "1.0.0", monday * DAY + 8 * HOUR, (monday + 4) * DAY + 18 * HOUR);
      }
    }
    for (var day = 0; day < DAYS; day++) {
      var tests = day == 3 || day == 15 ? 600 : day % 7 < 5 ? 50 + random.nextInt(20) : 0;
      for (; tests > 0; tests--, servers++) {
        var start = day * DAY + random.nextLong(20 * HOUR);
        run(true, "1.0.0", start, start + 2 * HOUR);
      }
    }
  }

  /** Plays a process, which reports an hour after its start and then every 24 hours. */
  private void run(boolean isTest, String version, long start, long end) {
    for (var time = start + HOUR; time < end; time += DAY) {
      reports.add(new Report(servers, isTest, version, time, time - start));
    }
  }

  private static String message(Report report, boolean hasIds) {
    var id = StoredDays.id(report.server + (report.time < CHANGE_OF_IDS * DAY ? 0 : 100_000));
    return "{\"version\": \"%s\", \"uptime\": \"%s01:00:00\"%s}"
        .formatted(
            report.version,
            report.uptime < DAY ? "" : report.uptime / DAY + ".",
            hasIds
                ? ", \"cluster\": {\"nodeId\": \"%1$s\", \"leaderId\": \"%1$s\"}".formatted(id)
                : "");
  }
}
