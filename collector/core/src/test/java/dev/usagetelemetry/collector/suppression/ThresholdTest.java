package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Headcount.NONE;
import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the rules for single figures, at their edges. */
class ThresholdTest {

  private static final LocalDate DAY = LocalDate.of(2027, 1, 4);

  /** One installation of 200 nodes. */
  private static final Headcount CUSTOMER = new Headcount(200, 1, 1);

  private final Threshold threshold = new Threshold(20);

  @Test
  void a_count_is_shown_from_the_smallest_group_of_installations_on() {
    assertThat(threshold.count(19)).isNull();
    assertThat(threshold.count(20)).hasToString("20");
    assertThat(threshold.count(CUSTOMER)).isNull();
    assertThat(threshold.count(CUSTOMER.plus(servers(19)))).hasToString("219");

    assertThat(threshold.rounded(servers(19))).isNull();
    assertThat(threshold.countOrZero(0)).hasToString("0");
    assertThat(new Threshold(0).nonZeroCount(0)).isNull();
  }

  @Test
  void a_proportion_hides_a_few_but_not_nobody() {
    assertThat(words(share(19, 12_400))).isEqualTo("fewer than 20");
    assertThat(words(threshold.proportion(CUSTOMER, servers(400), NONE)))
        .isEqualTo("fewer than 20");
    assertThat(words(share(0, 12_400))).isEqualTo("0: 0%");
    assertThat(words(share(47, 1_000))).isEqualTo("40: 4%");
    assertThat(share(0, 19)).isNull();
  }

  @Test
  void two_figures_never_differ_by_a_small_group() {
    assertThat(threshold.upperEnd(100, 101)).hasToString("120");
    assertThat(threshold.maySetApart(100, 119)).isFalse();
    assertThat(threshold.maySetApart(19, 119)).isFalse();
    assertThat(threshold.maySetApart(100, 120)).isTrue();
  }

  @Test
  void shares_differ_only_if_rounding_cannot_explain_it() {
    BiPredicate<Integer, Integer> differ =
        (one, other) ->
            requireNonNull(share(one, 250))
                .differsFrom(requireNonNull(share(other, 250)), threshold);

    assertThat(differ.test(49, 51)).isFalse();
    assertThat(differ.test(19, 20)).isFalse();
    assertThat(differ.test(49, 71)).isTrue();
    assertThat(differ.test(0, 1)).isTrue();
  }

  @Test
  void a_line_keeps_its_level_until_it_has_changed_by_half_a_step() {
    assertThat(line(49, 51, 49, 58, 59, 51)).hasToString("[40, 40, 40, 40, 60, 60]");
  }

  @Test
  void nothing_is_derived_from_a_small_group() {

    assertThat(threshold.median(7, CUSTOMER)).isNull();
    assertThat(threshold.cells(List.of(CUSTOMER, servers(400)), CUSTOMER.plus(servers(400))))
        .isEmpty();
  }

  @Test
  void a_percentage_is_within_five_points_or_a_range_and_only_everybody_is_all() {
    for (var total : List.of(21, 30, 39, 40, 100, 102, 199, 210, 5_000)) {
      for (var count = 20; count < total; count++) {
        var truth = 100.0 * count / total;
        for (var share :
            Arrays.asList(
                share(count, total),
                threshold.proportion(servers(count), servers(total - count), servers(7)),
                threshold.proportion(servers(count), servers(total - count), servers(70)),
                partition(count, total - count).get(0))) {
          var percent = requireNonNull(requireNonNull(share).percent()).number().doubleValue();
          var atMost = share.percentAtMost();
          assertThat(percent).isStrictlyBetween(0.0, 100.0);
          assertThat(requireNonNull(share.count())).isLessThanOrEqualTo(share.total());
          assertThat(Math.clamp(truth, 1, 99))
              .as("%d of %d", count, total)
              .isBetween(
                  atMost == null ? percent - 5 : percent,
                  atMost == null ? percent + 5 : atMost.number().doubleValue());
        }
      }
    }
  }

  @Test
  void all_but_a_few_does_not_tell_how_few() {
    for (var total = 40; total < 140; total++) {
      for (var few = 2; few < 20; few++) {
        assertThat(share(total - few, total)).isEqualTo(share(total - 1, total));
        assertThat(threshold.proportion(servers(total - few), NONE, servers(few)))
            .as("of those who do not report")
            .isEqualTo(threshold.proportion(servers(total - 1), NONE, servers(1)));
      }
    }
  }

  @Test
  void all_but_one_customer_does_not_tell_its_nodes() {
    assertThat(threshold.proportion(servers(800), CUSTOMER, NONE))
        .isEqualTo(threshold.proportion(servers(700), new Headcount(300, 1, 1), NONE));
    var groups =
        threshold.partition(
            Stream.of(CUSTOMER, servers(100), servers(700))
                .map(each -> new Partition.Group(each, List.of()))
                .toList());
    assertThat(words(groups.get(2))).isEqualTo("20: 2 to 91%");
  }

  @Test
  void rounded_groups_add_up_to_100_and_their_parts_to_them() {
    var groups = partition(510, 510, 0);
    var parts = groups.divideYes(List.of(group(200), group(310)), Completeness.COMPLETE);
    assertThat(
            List.of(
                groups.get(0),
                groups.get(1),
                groups.get(2),
                parts.get(0).yes(),
                parts.get(1).yes()))
        .map(each -> String.valueOf(each.percent()))
        .containsExactly("50", "50", "0", "19", "31");
  }

  @Test
  void a_group_that_bars_show_anyway_is_exact() {
    var groups =
        threshold.partition(
            List.of(new Partition.Group(servers(45), List.of(new Figure(45))), group(55)));
    assertThat(List.of(groups.get(0), groups.get(1)))
        .map(ThresholdTest::words)
        .containsExactly("45: 45%", "55: 55%");
  }

  @Test
  void a_line_shows_a_few_like_nobody_and_all_but_a_few_like_everybody() {
    assertThat(line(0, 0, 0)).hasToString("[0, 0, 0]");
    assertThat(line(0, 1, 0, 45)).hasToString("[null, null, null, 40]");
    assertThat(line(90, 90, 90)).hasToString("[90, 90, 90]");
    assertThat(line(90, 89, 90)).hasToString("[80, 80, 80]");
  }

  /** Of 90 installations. */
  private List<@Nullable Figure> line(int... counts) {
    var days = new TreeMap<LocalDate, Trend.Day>();
    IntStream.of(counts)
        .forEach(count ->
            days.put(
                DAY.plusDays(days.size()), new Trend.Day(servers(count), servers(90 - count), 0)));
    return days.keySet().stream().map(Trend.of(days, threshold)::get).toList();
  }

  private @Nullable Proportion share(long count, long total) {
    return threshold.proportion(servers(count), servers(total - count), NONE);
  }

  private Partition partition(long... counts) {
    return threshold.partition(LongStream.of(counts).mapToObj(ThresholdTest::group).toList());
  }

  private static Partition.Group group(long installations) {
    return new Partition.Group(servers(installations), List.of());
  }

  private static String words(@Nullable Proportion share) {
    return requireNonNull(share).count() == null
        ? "fewer than " + share.fewerThan()
        : share.count()
            + ": "
            + share.percent()
            + (share.percentAtMost() == null ? "" : " to " + share.percentAtMost())
            + "%";
  }
}
