package dev.usagetelemetry.collector.export;

import static dev.usagetelemetry.collector.export.SyntheticFigures.figure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Column.Role;
import dev.usagetelemetry.collector.figures.chart.Row;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class FigureMetricsTest {

  @Test
  void has_the_last_numbers_of_each_chart() {
    var versions =
        SyntheticFigures.versions(
            List.of("4.4.0", "4.3.1"),
            List.of(
                Row.named("2026-12-21").with(figure(30)).with(figure(70)),
                Row.named("2026-12-22").with(figure(90)).with(null)));
    assertThat(text(versions))
        .contains("# TYPE usage_telemetry_nodes gauge\nusage_telemetry_nodes{product=\"kafka\"} 90")
        .contains("usage_telemetry_day_timestamp_seconds{product=\"kafka\"} 1797897600\n")
        .contains(
            "usage_telemetry_trend{product=\"kafka\",chart=\"versions\",series=\"4.4.0\"} 90\n")
        .doesNotContain("series=\"4.3.1\"}")
        .contains("series=\"4.3.1\",day=\"2026-12-21\"} 70\n")
        .doesNotContain("series=\"4.3.1\",day=\"2026-12-22\"");
  }

  @Test
  void a_chart_that_ends_in_a_gap_has_no_last_number() {
    var rows =
        List.of(Row.named("2026-12-21").with(figure(30)), Row.named("2026-12-22").with(null));

    assertThat(text(SyntheticFigures.versions(List.of("4.4.0"), rows)))
        .doesNotContain("usage_telemetry_trend{")
        .contains("day=\"2026-12-21\"} 30\n");
  }

  @Test
  void a_value_stays_text_whatever_is_in_it() {
    var bar = SyntheticFigures.inInstallations(SyntheticFigures.bar("a\"} 1\nb\\", 90, 90), 40);
    var words = SyntheticFigures.bars("mode", Role.NAME, List.of(bar));
    assertThat(text(words))
        .contains(
            "usage_telemetry_group_nodes{product=\"kafka\",field=\"mode\",value=\"a\\\"} 1\\nb\\\\\"} 90\n")
        .contains("value=\"a\\\"} 1\\nb\\\\\"} 40\n");
  }

  private static String text(Chart chart) {
    var day = LocalDate.parse("2026-12-22");
    return FigureMetrics.text(SyntheticFigures.of(day.plusDays(1), day, 90, chart));
  }
}
