package dev.usagetelemetry.collector.suppression;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that nobody can see or compute a group with fewer installations than allowed. */
class GroupingTest {

  private static final int MIN_GROUP = 20;

  @Test
  void listsTheLargestGroupFirst() {
    assertThat(Grouping.of(MIN_GROUP, List.of(cell("a", 20), cell("b", 300))))
        .containsExactly(cell("b", 300), cell("a", 20));
  }

  @Test
  void mergesASmallGroupWithTheSmallestLargeOne() {
    assertThat(Grouping.of(MIN_GROUP, List.of(cell("a", 3), cell("b", 30), cell("c", 40))))
        .as("40 is shown, and what is left of the 73 is at least 20")
        .map(GroupingTest::words)
        .containsExactly("c 40", "other 33");
  }

  @Test
  void mergesOnlySmallGroupsIfTheyAreLargeTogether() {
    assertThat(Grouping.of(MIN_GROUP, List.of(cell("a", 12), cell("b", 11), cell("c", 40))))
        .map(GroupingTest::words)
        .containsExactly("c 40", "other 23");
  }

  @Test
  void showsNothingAboutTooFewNodes() {
    assertThat(Grouping.of(MIN_GROUP, List.of(cell("a", 12), cell("b", 7)))).isEmpty();
  }

  @Test
  void showsEveryGroupIfTheMinimumIsOne() {
    assertThat(Grouping.of(1, List.of(cell("a", 1), cell("b", 2))))
        .containsExactly(cell("b", 2), cell("a", 1));
  }

  @Test
  void showsOnlyLargeGroupsAndCountsAllNodes() {
    var random = new Random(1);
    for (var trial = 0; trial < 10_000; trial++) {
      var cells = new ArrayList<Cell>();
      for (var label = 0; label < 1 + random.nextInt(8); label++) {
        cells.add(cell(label == 7 ? Grouping.OTHER : "v" + label, random.nextInt(60)));
      }
      var all = cells.stream().mapToLong(Cell::nodes).sum();
      var shown = Grouping.of(MIN_GROUP, 4, cells);
      assertThat(shown).allMatch(cell -> cell.nodes() >= MIN_GROUP);
      assertThat(shown.stream().mapToLong(Cell::nodes).sum()).isEqualTo(all < MIN_GROUP ? 0 : all);
    }
  }

  @Test
  void mergesRareSizesWithTheNextStep() {
    assertThat(cells(steps(MIN_GROUP, Map.of(0L, 5L, 1L, 30L, 2L, 25L, 100L, 4L), "")))
        .as("the largest of a few values is not told")
        .map(GroupingTest::words)
        .containsExactly("0 to 1 35", "2 or more 29");
  }

  @Test
  void labelsStepsForPeople() {
    assertThat(
            steps(1, Map.of(-1L, 1L, 0L, 2L, 5L, 3L, 500L, 4L, 20_000_000_000L, 5L), "B").stream()
                .map(range -> range.cell().label()))
        .containsExactly("below 0", "0B", "5 to 9B", "500 to 999B", "20G to 50GB");
  }

  @Test
  void showsOnlyLargeStepsAndCountsAllNodes() {
    var random = new Random(2);
    for (var trial = 0; trial < 10_000; trial++) {
      Map<Long, Long> counts = new java.util.HashMap<>();
      for (var step : new long[] {0, 1, 2, 5, 10, 20, 50}) {
        if (random.nextBoolean()) {
          counts.put(step, 1L + random.nextInt(40));
        }
      }
      var all = counts.values().stream().mapToLong(Long::longValue).sum();
      var shown = cells(steps(MIN_GROUP, counts, ""));
      assertThat(shown).allMatch(cell -> cell.nodes() >= MIN_GROUP);
      assertThat(shown.stream().mapToLong(Cell::nodes).sum()).isEqualTo(all < MIN_GROUP ? 0 : all);
    }
  }

  private static List<Cell> cells(List<Steps.Range> ranges) {
    return ranges.stream().map(Steps.Range::cell).toList();
  }

  @Test
  void oneInstallationIsASmallGroupHoweverManyNodesItHas() {
    var customer = new Cell("a", new Headcount(200, 1, 1));
    assertThat(Grouping.of(MIN_GROUP, List.of(customer, cell("b", 30), cell("c", 40))))
        .map(GroupingTest::words)
        .containsExactly("c 40", "other 230");
  }

  @Test
  void anInstallationWithNodesInManySmallGroupsCountsOnceInOther() {
    var cells = new ArrayList<>(List.of(cell("common", 40)));
    IntStream.range(0, 25)
        .forEach(at -> cells.add(new Cell("rare " + at, new Headcount(1, 1, 1 / 25.0))));
    assertThat(Grouping.of(MIN_GROUP, cells)).map(Cell::label).containsExactly(Grouping.OTHER);
  }

  private static String words(Cell cell) {
    return cell.label() + " " + cell.nodes();
  }

  private static Cell cell(String label, long installations) {
    return new Cell(label, Headcount.of(installations));
  }

  private static List<Steps.Range> steps(int minGroup, Map<Long, Long> counts, String unit) {
    return Steps.of(
        minGroup,
        counts.entrySet().stream()
            .collect(toMap(Map.Entry::getKey, each -> Headcount.of(each.getValue()))),
        unit);
  }
}
