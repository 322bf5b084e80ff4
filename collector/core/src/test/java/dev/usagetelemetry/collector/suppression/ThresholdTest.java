package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the rules for single figures, at their edges. */
class ThresholdTest {

  private final Threshold threshold = new Threshold(20);

  @Test
  void a_count_is_shown_from_the_smallest_group_on() {
    assertThat(threshold.count(19)).isNull();
    assertThat(threshold.count(20)).hasToString("20");
    assertThat(threshold.mean(19.9)).isNull();
    assertThat(threshold.rounded(19)).isNull();
    assertThat(threshold.countOrZero(0)).hasToString("0");
    assertThat(new Threshold(0).nonZeroCount(0)).isNull();
  }

  @Test
  void a_proportion_hides_a_few_but_not_nobody() {
    assertThat(threshold.proportion(19, 12_400))
        .isEqualTo(new Proportion(null, null, new Figure(20)));
    assertThat(threshold.proportion(19, 60, 12_400))
        .isEqualTo(new Proportion(null, null, new Figure(20)));
    assertThat(requireNonNull(threshold.proportion(0, 12_400)).count()).hasToString("0");
    assertThat(requireNonNull(threshold.proportion(47, 1_000)).percent()).hasToString("4");
    assertThat(threshold.proportion(0, 19)).isNull();
  }

  @Test
  void two_figures_never_differ_by_a_small_group() {
    assertThat(threshold.superset(119, 100)).isNull();
    assertThat(threshold.superset(120, 100)).hasToString("120");
    assertThat(threshold.upperEnd(100, 101)).hasToString("120");
    assertThat(threshold.summands(List.of(3L, 30L, 40L)))
        .containsExactly(null, null, new Figure(40));
  }

  @Test
  void a_subset_keeps_the_order_and_merges_what_has_become_small() {
    var all = threshold.breakdown(Map.of("a", 90L, "b", 80L, "c", 70L, "d", 60L));

    var subset = all.subset(Map.of("a", 30L, "b", 80L, "c", 5L, "d", 25L));

    assertThat(subset.labels()).containsExactly("a", "b", "other");
    assertThat(subset.count("other")).hasToString("30");
    assertThat(subset.count("c")).isNull();
  }

  @Test
  void nothing_is_derived_from_a_small_group() {
    assertThat(threshold.extrapolated(19, 100, 1_000)).isNull();
    assertThat(threshold.extrapolated(20, 100, 1_000)).hasToString("200");
    assertThat(threshold.median(List.of(new Threshold.Frequency(7L, 19)), 19)).isNull();
    assertThat(threshold.roundedPercent(19, 19)).isNull();
  }

  @Test
  void only_nobody_is_zero_and_only_everybody_is_all() {
    for (var total : List.of(21, 39, 100, 102, 5_000)) {
      for (var count = 1; count < total; count++) {
        for (var share :
            Arrays.asList(
                threshold.proportion(count, total),
                threshold.proportionOfRounded(count, count, total),
                new Threshold(1).proportion(count, total),
                threshold.partition(List.of((long) count, (long) total - count)).get(0))) {
          assertThat(String.valueOf(requireNonNull(share).percent()))
              .isNotIn("0", "0.0", "100", "100.0");
        }
      }
    }
  }

  @Test
  void all_but_a_few_does_not_tell_how_few() {
    for (var total = 40; total < 140; total++) {
      for (var few = 2; few < 20; few++) {
        assertThat(threshold.proportion(total - few, total))
            .isEqualTo(threshold.proportion(total - 1, total));
      }
    }
  }

  @Test
  void rounded_groups_add_up_to_100_and_their_parts_to_them() {
    var groups = threshold.partition(List.of(51L, 51L, 0L));
    var parts = groups.divide(0, List.of(20L, 31L));

    assertThat(List.of(groups.get(0), groups.get(1), groups.get(2), parts.get(0), parts.get(1)))
        .map(each -> String.valueOf(each.percent()))
        .containsExactly("50", "50", "0", "17", "33");
  }
}
