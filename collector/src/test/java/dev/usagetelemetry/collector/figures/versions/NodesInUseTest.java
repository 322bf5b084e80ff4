package dev.usagetelemetry.collector.figures.versions;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who counts as in use on the second of two days. */
class NodesInUseTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);

  /** Version 1.0 has two tests, 1.1 has one, and 1.2 was never seen before. */
  private static final String MESSAGES =
      """
      SELECT DATE '2026-11-27' AS day, * FROM (VALUES
          ('long', 90000, '1.0'), ('restarted', 3600, '1.0'), ('test', 3600, '1.0'),
          ('trial', 3600, 'v1.0'), ('longer', 900000, '1.1'), ('updated', 3600, '1.1'),
          ('rare test', 3600, '1.1'), ('early', 3600, 'v1.2'), ('keen', 3600, '1.2'))
        t(node, uptime, version)
      UNION ALL SELECT DATE '2026-11-26', * FROM (VALUES
          ('restarted', 90000, '1.0'), ('updated', 90000, '1.0'), ('gone', 3600, '1.1'))
      """;

  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "those seen once for some hours, 2, 1, false, , rare test+test+trial, 1.0=2 1.1=2 1.2=2",
    "not too few of one version, 2, 2, false, , test+trial, 1.0=2 1.1=3 1.2=2",
    "not of a new release, 2, 1, false, 1.0 2026-11-21, rare test, 1.0=4 1.1=2 1.2=2",
    "all after a week, 2, 2, false, 1.0 2026-11-20, early+keen+rare test+test+trial, 1.0=2 other=2",
    "none without another day, 1, 1, false, , '', 1.0=4 1.1=3 1.2=2",
    "none if the vendor wants them, 2, 1, true, , '', 1.0=4 1.1=3 1.2=2"
  })
  void shares_leave_out_tests(
      String which,
      int days,
      int minGroup,
      boolean withTests,
      String release,
      String tests,
      String shares)
      throws Exception {
    var list =
        release == null ? null : Files.writeString(folder.resolve("list"), "kafka " + release);
    var policy =
        PublicationPolicy.of(
            new Threshold(minGroup),
            list == null ? List.of() : List.of(list),
            BUILT_IN,
            List.of(),
            withTests);
    try (var connection = DuckDb.inMemory(folder)) {
      var messages = Relation.of(connection, MESSAGES);
      var everybody = new NodesOfDay(DAY, messages.where("day = DATE '2026-11-27'"));
      var stored = DaysInMemory.of(messages, DaySpan.until(DAY, days));
      var versions = new VersionCounts(stored, BUILT_IN.named("kafka"), policy);
      var inUse = new NodesInUse(stored, everybody, policy);

      var charted = inUse.forCharts(versions);

      var left =
          Rows.of(
              connection,
              "FROM %s EXCEPT FROM %s ORDER BY node"
                  .formatted(everybody.messages(), charted.nodes().messages()));
      assertThat(left).hasSize((int) charted.tests());
      assertThat(left.stream().map(row -> (String) row.get(1)).collect(joining("+")))
          .as(which)
          .isEqualTo(tests);
      var groups = VersionsInUse.of(charted.nodes(), versions, "1").groups();
      assertThat(groups.labels())
          .map(label -> label + "=" + groups.count(label))
          .containsExactlyInAnyOrder(shares.split(" "));
      assertThat(
              everybody
                  .messages()
                  .where(inUse.countsEverybody() ? "true" : "NOT " + stored.isShortLived())
                  .count())
          .as("a comparison of days makes no exception")
          .isEqualTo(withTests || days == 1 ? 9 : 4);
    }
  }
}
