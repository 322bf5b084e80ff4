package dev.usagetelemetry.collector.figures.fields;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the page says about a month: what has changed, and nothing that chance explains. */
@Tag("full")
class ChangesTest {

  @TempDir Path folder;

  @Test
  void a_group_that_has_doubled_is_named_with_both_shares() throws Exception {
    assertThat(changes(200, 400))
        .containsExactly("Flag yes: 40% of the nodes on 2026-11-27, up from 20%");
    assertThat(changes(400, 200))
        .containsExactly("Flag yes: 20% of the nodes on 2026-11-27, down from 40%");
  }

  @Test
  void a_field_that_more_releases_report_has_not_changed() throws Exception {
    var product = new JobMq(folder, JobMq.SCHEMA);
    var message = "{'version':'%s','uptime':'9.00:00:00','configuration':{%s}}";
    for (var ago : List.of(29, 1)) {
      product.store(
          JobMq.TODAY.minusDays(ago),
          IntStream.range(0, 200)
              .mapToObj(node ->
                  node < (ago == 1 ? 160 : 40)
                      ? message.formatted("2.0", "'webSocketTls':true")
                      : message.formatted("1.0", ""))
              .map(text -> text.replace('\'', '"'))
              .toList());
    }

    var figures = product.figures(Policies.of(new Threshold(1)), JobMq.TODAY);

    assertThat(figures.products().getFirst().changes())
        .singleElement()
        .asString()
        .startsWith("Version");
  }

  @Test
  void a_change_that_chance_explains_is_not_named() throws Exception {
    assertThat(changes(400, 440)).isEmpty();
  }

  @Test
  void a_share_is_never_down_from_a_smaller_one() throws Exception {
    assertThat(
            changes(200, 400, "CASE WHEN flag THEN 100 ELSE 1 END").stream()
                .filter(words -> words.contains("down")))
        .isEmpty();
  }

  private List<String> changes(int before, int now) throws SQLException {
    return changes(before, now, "1");
  }

  /**
   * Compares two days of a thousand nodes. Each was alone, and now is in a cluster of this size.
   */
  private List<String> changes(int before, int now, String size) throws SQLException {
    try (var connection = DuckDb.inMemory(folder)) {
      var flag =
          new Division(
              "flag",
              "Flag",
              "",
              List.of(new Division.Group("yes", "flag"), new Division.Group("no", "NOT flag")),
              new Threshold(1).breakdown(Map.of("yes", servers(now), "no", servers(1000 - now))));
      var flags =
          "SELECT DATE '%s' AS day, '1.0' AS version, i < %d AS flag, %s AS \"configuration.clusterSize\" FROM range(1000) t(i)";
      var both =
          flags.formatted(JobMq.TODAY.minusDays(28), before, 1)
              + " UNION ALL "
              + flags.formatted(JobMq.TODAY, now, size);
      var days =
          DaysInMemory.of(
              BUILT_IN.named("kafka"),
              Relation.of(connection, both),
              DaySpan.until(JobMq.TODAY, 29));
      var policy = Policies.of(new Threshold(1));
      return Changes.lately(Reporters.of(BUILT_IN.named("kafka"), days, policy), List.of(flag));
    }
  }
}
