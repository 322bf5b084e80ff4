package dev.usagetelemetry.collector.figures.versions;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the same messages always give the same page. */
class TrendChartsTest {

  @TempDir Path spill;

  @Test
  void sortsEquallyCommonVersionsByName() throws Exception {
    var kafka = BUILT_IN.find("kafka").orElseThrow();
    try (var connection = DuckDb.inMemory(spill)) {
      var messages =
          Relation.of(
              connection,
              """
              SELECT DATE '2026-11-27' AS day, unnest(v) AS version
              FROM (VALUES (['4.4.0', '4.1.1', '3.9.1', '4.0.0', '4.3.1', '4.3.1'])) t(v)
              """);
      var days = DaysInMemory.of(kafka, messages, DaySpan.day(LocalDate.of(2026, 11, 27)));
      var versions = new VersionCounts(Reporters.of(kafka, days, Policies.of(new Threshold(1))));
      assertThat(new VersionCharts(versions, days.end(), new Threshold(1)).overTime().headings())
          .containsExactly("day", "4.3.1", "3.9.1", "4.0.0", "4.1.1", "4.4.0");
    }
  }
}
