package dev.usagetelemetry.collector.alert;

import static dev.usagetelemetry.collector.export.SyntheticFigures.figure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.export.SyntheticFigures;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.figures.chart.Column;
import dev.usagetelemetry.collector.figures.chart.Column.Role;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Topic;
import dev.usagetelemetry.collector.figures.chart.Unit;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTest {

  private static final LocalDate MADE = LocalDate.parse("2026-12-23");

  @ParameterizedTest
  @CsvSource({
    "dip, 1000, 790, true",
    "dip, 1000, 850, false",
    "dip=10%, 1000, 850, true",
    "Dip: 50, 1000, 600, false",
    "dip, 10, 7, false" // chance explains that
  })
  void a_dip_is_a_fall_within_a_week_that_chance_does_not_explain(
      String rule, long before, long now, boolean isMet) {
    var figures = figures(MADE.minusDays(1), chart("nodes", "nodes", before, now));
    assertThat(Rule.of(rule).met(figures)).hasSize(isMet ? 1 : 0);
  }

  @Test
  void an_alert_has_the_figures_in_it() {
    var figures = figures(MADE.minusDays(1), chart("nodes", "nodes", 1000L, 400L));
    assertThat(Rule.of("dip").met(figures))
        .containsExactly("Apache Kafka: 400 nodes on 2026-12-22, after 1,000 a week before");
  }

  @Test
  void a_version_vanishes_if_hardly_any_node_has_it_left() {
    var vanished = figures(MADE.minusDays(1), afterLosing431(990));
    assertThat(Rule.of("version").met(vanished))
        .containsExactly(
            "Apache Kafka 4.3.1: no group of nodes is left on 2026-12-22, after 500 a week before");
    var replaced = figures(MADE.minusDays(1), chart("versions", "4.3.1", 500L, 300L));
    assertThat(Rule.of("version").met(replaced)).isEmpty();
  }

  @Test
  void a_version_has_not_vanished_if_a_hidden_group_has_many_nodes() {
    assertThat(Rule.of("version").met(figures(MADE.minusDays(1), afterLosing431(700)))).isEmpty();
  }

  /** Of 1,000 nodes, 500 ran 4.3.1 a week ago. Now only 4.4.0 has a number. */
  private static Chart afterLosing431(long nodesOn440) {
    var rows =
        List.of(
            Row.named("2026-12-15").with(figure(500)).with(figure(500)),
            Row.named("2026-12-22").with(null).with(figure(nodesOn440)));
    return SyntheticFigures.versions(List.of("4.3.1", "4.4.0"), rows);
  }

  @Test
  void a_product_that_is_silent_is_a_dip_for_a_week() {
    var chart = chart("nodes", "nodes", 500L, 500L);
    assertThat(Rule.of("dip").met(figures(MADE.minusDays(3), chart)))
        .containsExactly("Apache Kafka: no node has reported since 2026-12-20");
    assertThat(Rule.of("dip").met(figures(MADE.minusDays(30), chart))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "dips", "dip=", "dip=200%", "version=-1"})
  void refuses_what_is_no_rule(String typed) {
    assertThatThrownBy(() -> Rule.of(typed)).hasMessageContaining("'" + typed + "' is not a rule");
  }

  private static Chart chart(String id, String series, long before, @Nullable Long now) {
    var last = MADE.minusDays(1);
    return new Chart(id, "", "", Kind.LINE, Topic.OVER_TIME, Unit.NODES)
        .with(
            Column.after(Column.DAY, Role.COUNT, List.of(series)),
            List.of(
                Row.named(last.minusDays(7).toString()).with(figure(before)),
                Row.named(last.toString()).with(now == null ? null : figure(now))));
  }

  private static Figures figures(LocalDate day, Chart chart) {
    return SyntheticFigures.of(MADE, day, 1000, chart);
  }

  @Test
  void a_version_that_may_be_hidden_in_other_has_not_vanished() {
    var rows =
        List.of(
            Row.named("2026-12-15").with(figure(500)).with(null),
            Row.named("2026-12-22").with(null).with(figure(503)));
    var chart = SyntheticFigures.versions(List.of("4.3.1", "other"), rows);

    assertThat(Rule.of("version").met(figures(MADE.minusDays(1), chart))).isEmpty();
  }
}
