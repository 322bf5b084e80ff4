package dev.usagetelemetry.collector.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.figures.losses.Finding;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTest {

  private static final LocalDate DAY = LocalDate.parse("2026-12-22");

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
    assertThat(Rule.of(rule).met(nodes(null, before, now))).hasSize(isMet ? 1 : 0);
  }

  @Test
  void an_alert_has_the_figures_in_it() {
    assertThat(Rule.of("dip").met(nodes(null, 1000, 400)))
        .containsExactly("Apache Kafka: 400 nodes on 2026-12-22, after 1,000 a week before");
  }

  @Test
  void a_version_vanishes_if_hardly_any_node_has_it_left() {
    assertThat(Rule.of("version").met(nodes("4.3.1", 500, 1)))
        .containsExactly("Apache Kafka 4.3.1: 1 node on 2026-12-22, after 500 a week before");
    assertThat(Rule.of("version").met(nodes("4.3.1", 500, 300))).isEmpty();
  }

  @Test
  void each_rule_watches_only_its_own_nodes() {
    assertThat(Rule.of("dip").met(nodes("4.3.1", 500, 0))).isEmpty();
    assertThat(Rule.of("version").met(nodes(null, 500, 0))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "dips", "dip=", "dip=200%", "version=-1"})
  void refuses_what_is_no_rule(String typed) {
    assertThatThrownBy(() -> Rule.of(typed)).hasMessageContaining("'" + typed + "' is not a rule");
  }

  private static List<Finding> nodes(@Nullable String version, long before, long now) {
    return List.of(
        new Finding.Comparison("Apache Kafka", version, DAY.minusWeeks(1), DAY, before, now));
  }
}
