package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RangesTest {
  private static final Threshold TWENTY = new Threshold(20);

  @Test
  void the_rest_is_what_the_affected_installations_leave() {
    var ranges = ranges(22, 25, 0, 211);

    assertThat(List.of(ranges.parts().getFirst(), ranges.of(0), ranges.of(2)))
        .extracting(share -> from(share) + " to " + to(share))
        .containsExactly("8 to 12", "8 to 12", "88 to 92");
  }

  @Test
  void each_range_holds_the_true_share_and_no_part_exceeds_its_whole() {
    var random = new Random(1);
    var widened = 0;
    for (var fleet = 0; fleet < 5_000; fleet++) {
      int[] sizes = {
        20 + random.nextInt(200), random.nextInt(2) * random.nextInt(80), 5 + random.nextInt(200)
      };
      var ranges = ranges(sizes[0] - random.nextInt(21), sizes);
      for (var group = 0; group < sizes.length; group++) {
        var shown = ranges.of(group);
        if (!shown.equals(ranges.groups().get(group))) {
          widened++;
          assertThat(100.0 * sizes[group] / IntStream.of(sizes).sum())
              .isBetween((double) from(shown), (double) to(shown));
        }
      }
      assertThat(ranges.parts())
          .filteredOn(part -> part.percent() != null)
          .allMatch(part -> to(part) <= to(ranges.of(0)));
    }
    assertThat(widened).isGreaterThan(1_000);
  }

  /** Takes the true numbers of affected, unchecked and unaffected installations. */
  private static Ranges ranges(int critical, int... sizes) {
    var partition = TWENTY.partition(groups(sizes));
    return new Ranges(
        TWENTY,
        IntStream.range(0, sizes.length).mapToObj(partition::get).toList(),
        partition.divideYes(groups(critical, sizes[0] - critical), Completeness.COMPLETE).stream()
            .map(Survey::yes)
            .toList());
  }

  private static List<Partition.Group> groups(int... sizes) {
    return IntStream.of(sizes)
        .mapToObj(size -> new Partition.Group(servers(size), List.of()))
        .toList();
  }

  private static int from(Proportion share) {
    return share.percent().number().intValue();
  }

  private static int to(Proportion share) {
    return share.percentAtMost() == null ? from(share) : share.percentAtMost().number().intValue();
  }
}
