package dev.usagetelemetry.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.report.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates servers that share a ledger for a month, and counts them from its messages. */
class BacklogTest {

  private static final Instant START = Instant.parse("2026-11-01T03:00:00Z");

  private final Random random = new Random(7);
  private final List<LedgerMessage> ledger = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    // servers, the time between their starts, days between restarts, whether uptimes are rounded
    "1, PT0S, 30, false",
    "1, PT0S, 30, true",
    "1, PT0S, 1, false",
    "1, PT0S, 1, true",
    "1, PT0S, 7, false",
    "3, PT0S, 30, false",
    "3, PT0S, 1, false",
    "3, PT0S, 1, true",
    "3, PT2S, 1, false",
    "3, PT10M, 30, true",
    "3, PT10M, 1, true",
    "3, PT5H, 30, false",
    "3, PT5H, 7, true",
    "40, PT1S, 30, false"
  })
  void finds_each_server(int servers, Duration apart, int days, boolean isRounded) {
    for (var server = 0; server < servers; server++) {
      for (var day = 0; day < 30; day++) {
        var uptime = Duration.ofDays(day % days).plusHours(1).plusMillis(random.nextInt(1500));
        var start = START.plus(apart.multipliedBy(server)).plus(Duration.ofDays(day - day % days));
        add(
            "kafka",
            server,
            start.plus(uptime),
            isRounded ? uptime.truncatedTo(ChronoUnit.HOURS) : uptime);
      }
    }

    assertThat(byServer()).hasSize(servers).allSatisfy(each -> assertThat(each).hasSize(30));
  }

  @Test
  void keeps_the_messages_of_servers_with_different_starts_apart() {
    for (var day = 0; day < 5; day++) {
      for (var server = 0; server < 3; server++) {
        var uptime = Duration.ofDays(day).plusHours(1).plusMillis(30);
        add("kafka", server, START.plus(uptime).plusSeconds(server * 18_000L), uptime);
      }
    }

    assertThat(byServer())
        .map(each -> each.stream().map(kept -> kept.message().path("server").asInt()).toList())
        .containsExactly(List.of(0, 0, 0, 0, 0), List.of(1, 1, 1, 1, 1), List.of(2, 2, 2, 2, 2));
  }

  @Test
  void a_corrected_clock_makes_no_second_server_but_another_product_does() {
    add("kafka", 0, START, Duration.parse("PT1H0.1S"));
    add("kafka", 0, START.plus(Duration.parse("PT23H50M")), Duration.parse("PT25H0.1S"));
    add("tomcat", 1, START.plus(Duration.ofDays(5)), Duration.parse("PT1H0.1S"));

    assertThat(byServer()).map(List::size).containsExactly(2, 1);
  }

  @Test
  void servers_that_start_together_keep_the_messages_of_their_own_ids() {
    for (var day = 0; day < 30; day++) {
      for (var server = 0; server < 5; server++) {
        var uptime = Duration.ofDays(day).plusHours(1).plusMillis(random.nextInt(1500));
        var message =
            "{'cluster':{'nodeId':'0000000%s-0000-8efe-befe-000000000001'},'uptime':'%s'}";
        add("zookeeper", START.plus(uptime), message.formatted(server, TimeSpan.of(uptime)));
      }
    }

    assertThat(valuesByServer("/cluster/nodeId")).hasSize(5).allMatch(ids -> ids.size() == 1);
  }

  @Test
  void without_uptimes_versions_that_alternate_are_servers_and_one_that_follows_is_an_upgrade() {
    var versions = List.of("1", "2", "1", "2", "1", "3", "1", "3");
    for (var i = 0; i < versions.size(); i++) {
      add("kafka", START.plus(Duration.ofHours(12L * i)), "{'version':'" + versions.get(i) + "'}");
    }

    assertThat(valuesByServer("/version")).containsExactly(List.of("1"), List.of("2", "3"));
  }

  private List<List<String>> valuesByServer(String pointer) {
    return byServer().stream()
        .map(all ->
            all.stream().map(kept -> kept.message().at(pointer).asString()).distinct().toList())
        .toList();
  }

  private List<List<LedgerMessage>> byServer() {
    ledger.sort(Comparator.comparing(LedgerMessage::time));
    return Backlog.byServer(ledger);
  }

  private void add(String profile, int server, Instant time, Duration uptime) {
    add(profile, time, "{'server':%s,'uptime':'%s'}".formatted(server, TimeSpan.of(uptime)));
  }

  private void add(String profile, Instant time, String message) {
    var line = "{\"message\":" + message.replace('\'', '"') + "}";
    var id = UUID.randomUUID().toString();
    var second = time.truncatedTo(ChronoUnit.SECONDS);
    ledger.add(
        new LedgerMessage(id, second, profile, line, "", second, DeliveryStatus.NEVER_LEFT, ""));
  }
}
