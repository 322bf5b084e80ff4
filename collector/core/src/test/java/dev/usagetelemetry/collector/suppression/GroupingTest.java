package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that nobody can see or compute a group with fewer nodes than allowed. */
class GroupingTest {

  private static final int MIN_GROUP = 20;

  @Test
  void listsTheLargestGroupFirst() {
    assertThat(Grouping.of(MIN_GROUP, List.of(new Cell("a", 20), new Cell("b", 300))))
        .containsExactly(new Cell("b", 300), new Cell("a", 20));
  }

  @Test
  void mergesASmallGroupWithTheSmallestLargeOne() {
    assertThat(
            Grouping.of(MIN_GROUP, List.of(new Cell("a", 3), new Cell("b", 30), new Cell("c", 40))))
        .as("40 is shown, and what is left of the 73 is at least 20")
        .containsExactly(new Cell("c", 40), new Cell(Grouping.OTHER, 33));
  }

  @Test
  void mergesOnlySmallGroupsIfTheyAreLargeTogether() {
    assertThat(
            Grouping.of(
                MIN_GROUP, List.of(new Cell("a", 12), new Cell("b", 11), new Cell("c", 40))))
        .containsExactly(new Cell("c", 40), new Cell(Grouping.OTHER, 23));
  }

  @Test
  void showsNothingAboutTooFewNodes() {
    assertThat(Grouping.of(MIN_GROUP, List.of(new Cell("a", 12), new Cell("b", 7)))).isEmpty();
  }

  @Test
  void showsEveryGroupIfTheMinimumIsOne() {
    assertThat(Grouping.of(1, List.of(new Cell("a", 1), new Cell("b", 2))))
        .containsExactly(new Cell("b", 2), new Cell("a", 1));
  }

  @Test
  void showsOnlyLargeGroupsAndCountsAllNodes() {
    var random = new Random(1);
    for (var trial = 0; trial < 10_000; trial++) {
      var cells = new ArrayList<Cell>();
      for (var label = 0; label < 1 + random.nextInt(8); label++) {
        cells.add(new Cell(label == 7 ? Grouping.OTHER : "v" + label, random.nextInt(60)));
      }
      var all = cells.stream().mapToLong(Cell::nodes).sum();
      var shown = Grouping.of(MIN_GROUP, 4, cells);
      assertThat(shown).allMatch(cell -> cell.nodes() >= MIN_GROUP);
      assertThat(shown.stream().mapToLong(Cell::nodes).sum()).isEqualTo(all < MIN_GROUP ? 0 : all);
    }
  }

  @Test
  void mergesRareSizesWithTheNextStep() {
    assertThat(cells(Steps.of(MIN_GROUP, Map.of(0L, 5L, 1L, 30L, 2L, 25L, 100L, 4L), "")))
        .containsExactly(new Cell("0 to 1", 35), new Cell("2 to 199", 29));
  }

  @Test
  void labelsStepsForPeople() {
    assertThat(
            Steps.of(1, Map.of(-1L, 1L, 0L, 2L, 5L, 3L, 500L, 4L, 20_000_000_000L, 5L), "B")
                .stream()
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
      var shown = cells(Steps.of(MIN_GROUP, counts, ""));
      assertThat(shown).allMatch(cell -> cell.nodes() >= MIN_GROUP);
      assertThat(shown.stream().mapToLong(Cell::nodes).sum()).isEqualTo(all < MIN_GROUP ? 0 : all);
    }
  }

  private static List<Cell> cells(List<Steps.Range> ranges) {
    return ranges.stream().map(Steps.Range::cell).toList();
  }
}
