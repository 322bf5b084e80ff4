package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that nobody can see or compute a group with fewer installations than allowed. */
class GroupingTest {

  private static final int MIN_GROUP = 20;

  @Test
  void the_largest_group_is_first() {
    assertThat(shown(MIN_GROUP, cell("a", 20), cell("b", 300))).containsExactly("b 300", "a 20");
  }

  @Test
  void a_small_group_blurs_the_smallest_large_one_and_hides_none() {
    assertThat(shown(MIN_GROUP, cell("a", 3), cell("b", 35), cell("c", 40)))
        .containsExactly("c 40", "b 28");
    assertThat(shown(MIN_GROUP, cell("a", 5), cell("b", 300))).containsExactly("b 295");
  }

  @Test
  void the_numbers_are_the_same_however_many_are_hidden() {
    for (var both = 40; both < 140; both++) {
      for (var few = 2; few < MIN_GROUP; few++) {
        assertThat(shares(cell("rare", few), cell("old", both - few), cell("new", 200)))
            .isEqualTo(shares(cell("rare", 1), cell("old", both - 1), cell("new", 200)));
      }
    }
  }

  @Test
  void small_groups_that_are_large_together_leave_all_numbers_exact() {
    assertThat(shown(MIN_GROUP, cell("a", 12), cell("b", 11), cell("c", 40)))
        .containsExactly("c 40", "other 23");
  }

  @Test
  void too_few_nodes_show_nothing() {
    assertThat(shown(MIN_GROUP, cell("a", 12), cell("b", 7))).isEmpty();
  }

  @Test
  void every_group_is_shown_if_the_minimum_is_one() {
    assertThat(shown(1, cell("a", 1), cell("b", 2))).containsExactly("b 2", "a 1");
  }

  @Test
  void every_large_group_is_named_and_no_number_is_small_or_far_off() {
    var random = new Random(1);
    for (var trial = 0; trial < 10_000; trial++) {
      var nodes = new HashMap<String, Headcount>();
      for (var label = 0; label < 1 + random.nextInt(8); label++) {
        nodes.put("v" + label, servers(random.nextInt(60)));
      }
      var breakdown = new Threshold(MIN_GROUP).breakdown(nodes);

      nodes.forEach((label, truth) -> {
        var count = breakdown.count(label);
        assertThat(count != null).isEqualTo(truth.count() >= MIN_GROUP);
        if (count != null) {
          assertThat(count.number().longValue())
              .isGreaterThanOrEqualTo(MIN_GROUP)
              .isBetween(truth.count() - 10, truth.count() + 10);
        }
      });
    }
  }

  @Test
  void the_total_does_not_help_a_reader_to_undo_the_rounding_of_a_chart() {
    for (var total = 300; total < 320; total++) {
      var countsByChart = new HashMap<String, Integer>();
      for (var yes = 30; yes < 130; yes++) {
        var chart = breakdown(MIN_GROUP, cell("yes", yes), cell("no", total - yes)).roundedTo(20);
        countsByChart.merge(chart.count("yes") + " " + chart.count("no"), 1, Integer::sum);
      }
      assertThat(countsByChart.values()).as("of %d", total).containsOnly(20);
    }
  }

  @Test
  void the_bars_of_a_rounded_chart_stay_near_the_truth_and_add_up_to_the_total() {
    var random = new Random(3);
    for (var trial = 0; trial < 1_000; trial++) {
      var cells =
          IntStream.range(0, 2 + random.nextInt(6))
              .mapToObj(at -> cell("v" + at, 30 + random.nextInt(60)))
              .toArray(Cell[]::new);

      var chart = breakdown(MIN_GROUP, cells).roundedTo(20);

      var sum = 0L;
      for (var cell : cells) {
        var shown = chart.count(cell.label()).number().longValue();
        assertThat(shown).isBetween(cell.nodes() - 19, cell.nodes() + 19);
        sum += shown;
      }
      assertThat(sum).isEqualTo(Stream.of(cells).mapToLong(Cell::nodes).sum());
    }
  }

  @Test
  void a_chart_over_time_does_not_name_the_day_on_which_a_few_were_there() {
    var days = new TreeMap<LocalDate, Map<String, Headcount>>();
    days.put(day(1), Map.of("a", servers(100), "b", servers(103)));
    days.put(day(2), Map.of("a", servers(99), "b", servers(103), "rare", servers(1)));
    days.put(day(3), Map.of("a", servers(100), "b", servers(98)));

    assertThat(new Threshold(MIN_GROUP).breakdowns(days).values())
        .as("the same group is blurred on each day")
        .map(day -> day.count("a") + " " + day.count("b"))
        .containsExactly("90 103", "90 103", "90 98");
  }

  @Test
  void a_point_is_within_twenty_nodes_or_a_gap_and_never_follows_the_hidden_nodes() {
    var points = new HashMap<String, Integer>();
    for (var hidden = 1; hidden < 300; hidden++) {
      var groups = Map.of("a", servers(400 - hidden), "rare", new Headcount(hidden, 1, 1));
      var point =
          new Threshold(MIN_GROUP).breakdowns(Map.of(day(1), groups)).get(day(1)).count("a");

      if (point != null) {
        assertThat(point.number().intValue()).isBetween(380 - hidden, 420 - hidden);
      }
      points.merge(String.valueOf(point), 1, Integer::sum);
    }
    assertThat(points)
        .as("how many sizes of the hidden customer look alike")
        .isEqualTo(Map.of("390", 19, "370", 20, "null", 260));
  }

  @Test
  void points_and_gaps_beside_clusters_tell_only_a_band_of_twenty_hidden_sizes() {
    assertThat(sizesAtWhichAPointChanges(1)).containsExactly(20, 40);
    assertThat(sizesAtWhichAPointChanges(2)).containsExactly(20, 40, 60, 80);
    assertThat(sizesAtWhichAPointChanges(3)).containsExactly(20, 40, 60);
    assertThat(sizesAtWhichAPointChanges(4)).containsExactly(20, 40, 60, 80);
    assertThat(sizesAtWhichAPointChanges(5)).containsExactly(20, 40, 60, 80, 100);
    assertThat(sizesAtWhichAPointChanges(12)).containsExactly(20, 40, 60, 80, 100);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 20, 50})
  void a_steady_line_moves_by_at_most_one_group_whatever_the_hidden_clusters_do(int minGroup) {
    for (var clusterSize = 1; clusterSize <= 6; clusterSize++) {
      var steady = new Headcount(4L * minGroup * clusterSize, 4L * minGroup, 4.0 * minGroup);
      var days = new TreeMap<LocalDate, Map<String, Headcount>>();
      for (var hidden = 1; hidden < 6 * minGroup; hidden++) {
        days.put(day(hidden), Map.of("steady", steady, "rare", new Headcount(hidden, 1, 1)));
      }

      var line =
          new Threshold(minGroup)
              .breakdowns(days).values().stream()
                  .flatMap(day -> Stream.ofNullable(day.count("steady")))
                  .mapToLong(point -> point.number().longValue())
                  .summaryStatistics();

      assertThat(line.getCount()).isGreaterThan(minGroup);
      assertThat(line.getMax() - line.getMin()).isLessThanOrEqualTo(minGroup);
    }
  }

  /** Moves ever more nodes of a fleet to a hidden customer, and checks the error of each point. */
  private static List<Integer> sizesAtWhichAPointChanges(int clusterSize) {
    var sizes = new ArrayList<Integer>();
    var before = "";
    for (var hidden = 1; hidden < 300; hidden++) {
      var nodes = 1_000 * clusterSize + 300 - hidden;
      var groups =
          Map.of("a", new Headcount(nodes, 1_000, 1_000), "rare", new Headcount(hidden, 1, 1));
      var point =
          new Threshold(MIN_GROUP).breakdowns(Map.of(day(1), groups)).get(day(1)).count("a");
      if (point != null) {
        assertThat(point.number().intValue()).isBetween(nodes - 10, nodes + 10);
      }
      if (hidden > 1 && !before.equals(String.valueOf(point))) {
        sizes.add(hidden);
      }
      before = String.valueOf(point);
    }
    return sizes;
  }

  @Test
  void a_rounded_trend_beside_a_hidden_customer_is_within_twenty_nodes_or_a_gap() {
    var random = new Random(4);
    var threshold = new Threshold(MIN_GROUP);
    var days = new TreeMap<LocalDate, Map<String, Headcount>>();
    for (var day = 0; day < 2_000; day++) {
      var customer = new Headcount(20 + random.nextInt(30), 1, 1);
      days.put(
          LocalDate.ofEpochDay(day),
          Map.of("a", servers(20 + random.nextInt(60)), "b", servers(300), "rare", customer));
    }
    var points = new HashMap<LocalDate, Trend.Day>();
    threshold
        .breakdowns(days)
        .forEach((day, groups) -> points.compute(day, (_, _) -> groups.points().get("a")));

    var line = Trend.of(points, threshold);

    assertThat(line).hasSizeGreaterThan(1_000);
    line.forEach((day, point) ->
        assertThat(point.number().longValue() - days.get(day).get("a").count())
            .isBetween(-20L, 20L));
  }

  @Test
  void rare_sizes_are_merged_with_each_other_and_never_with_a_common_one() {
    assertThat(cells(steps(MIN_GROUP, Map.of(1L, 5L, 2L, 30L, 5L, 15L, 20L, 15L, 100L, 4L), "")))
        .as("neither the least nor the largest of a few values is told")
        .map(GroupingTest::words)
        .containsExactly("0 to 1 5", "2 to 4 30", "5 or more 34");
  }

  @Test
  void a_range_that_has_every_value_is_left_out() {
    assertThat(steps(MIN_GROUP, Map.of(1L, 15L, 5L, 15L), "")).isEmpty();
    assertThat(cells(steps(MIN_GROUP, Map.of(-1L, 50L, 1L, 15L, 5L, 15L), "")))
        .as("beside negative values, it says something")
        .map(GroupingTest::words)
        .containsExactly("below 0 50", "0 or more 30");
  }

  @Test
  void labelsStepsForPeople() {
    assertThat(
            steps(1, Map.of(-1L, 1L, 0L, 2L, 5L, 3L, 500L, 4L, 20_000_000_000L, 5L), "B").stream()
                .map(range -> range.cell().label()))
        .containsExactly("below 0", "0B", "5 to 9B", "500 to 999B", "20G to 50GB");
  }

  @Test
  void ranges_have_all_nodes_and_keep_each_common_step_apart() {
    var random = new Random(2);
    for (var trial = 0; trial < 10_000; trial++) {
      var counts = new HashMap<>(Map.of(10L, 25L));
      for (var step : new long[] {0, 1, 2, 5, 20, 50}) {
        if (random.nextBoolean()) {
          counts.put(step, 1L + random.nextInt(40));
        }
      }

      var ranges = cells(steps(MIN_GROUP, counts, ""));

      assertThat(ranges).map(GroupingTest::words).contains("10 to 19 25");
      assertThat(ranges.stream().mapToLong(Cell::nodes).sum())
          .isEqualTo(counts.values().stream().mapToLong(Long::longValue).sum());
    }
  }

  private static List<Cell> cells(List<Steps.Range> ranges) {
    return ranges.stream().map(Steps.Range::cell).toList();
  }

  @Test
  void oneInstallationIsASmallGroupHoweverManyNodesItHas() {
    var customer = new Cell("a", new Headcount(200, 1, 1));
    var larger = new Cell("a", new Headcount(210, 1, 1));

    assertThat(shown(MIN_GROUP, customer, cell("b", 430), cell("c", 500)))
        .as("its nodes cannot be told")
        .containsExactly("c 500", "b 310")
        .isEqualTo(shown(MIN_GROUP, larger, cell("b", 420), cell("c", 500)));
  }

  @Test
  void anInstallationWithNodesInManySmallGroupsCountsOnceInOther() {
    var cells = new ArrayList<>(List.of(cell("common", 40)));
    IntStream.range(0, 25)
        .forEach(at -> cells.add(new Cell("rare " + at, new Headcount(1, 1, 1 / 25.0))));
    assertThat(breakdown(MIN_GROUP, cells.toArray(Cell[]::new)).labels()).containsExactly("common");
  }

  private static Breakdown breakdown(int minGroup, Cell... cells) {
    return new Threshold(minGroup)
        .breakdown(Stream.of(cells).collect(toMap(Cell::label, Cell::members)));
  }

  private static List<String> shown(int minGroup, Cell... cells) {
    var breakdown = breakdown(minGroup, cells);
    return breakdown.labels().stream().map(label -> label + " " + breakdown.count(label)).toList();
  }

  private static List<Proportion> shares(Cell... cells) {
    return Stream.of("old", "new", "rare", Grouping.OTHER)
        .map(breakdown(MIN_GROUP, cells)::share)
        .toList();
  }

  private static String words(Cell cell) {
    return cell.label() + " " + cell.nodes();
  }

  private static Cell cell(String label, long installations) {
    return new Cell(label, servers(installations));
  }

  private static List<Steps.Range> steps(int minGroup, Map<Long, Long> counts, String unit) {
    return Steps.of(
        minGroup,
        counts.entrySet().stream()
            .collect(toMap(Map.Entry::getKey, each -> servers(each.getValue()))),
        1,
        unit);
  }

  private static LocalDate day(int number) {
    return LocalDate.ofEpochDay(number);
  }
}
