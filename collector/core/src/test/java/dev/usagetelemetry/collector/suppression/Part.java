package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What is really behind a percentage, in its unit of nodes or installations.
 *
 * @param installations that have a node in the part
 * @param withoutVersion those of the rest whose messages have no version
 * @param openPart the part without the bars that are wholly inside it
 * @param openAll everybody without the bars that are wholly inside or outside the part
 * @param isBesideALargeCustomer whether the rest, its part without a version, or either side of an
 *     open bar, is a few installations with as many nodes as a group needs
 */
record Part(
    long installations,
    long part,
    long all,
    long withoutVersion,
    long openPart,
    long openAll,
    boolean isBesideALargeCustomer) {

  /**
   * The percentage is true, and tells no more than whole bars and a rounded count do.
   *
   * @param atMost 0 unless it is a range
   */
  void judge(String what, long percent, long atMost, int minGroup) {
    var name = what + " of " + this;
    var truth = 100.0 * part / all;
    if (part == 0 || part == all) {
      assertThat(List.of(percent, atMost)).as(name).containsExactly(Math.round(truth), 0L);
      return;
    }
    assertThat(truth)
        .as(name)
        .isBetween(percent - (atMost == 0 ? 5.0 : 1.0), atMost == 0 ? percent + 5.0 : atMost + 1.0);
    // The manual promises only a lower bound there, which the judge of counts checks.
    if (!isBesideALargeCustomer) {
      assertThat(fromRoundedCounts(minGroup)).as(name).contains(percent);
      assertThat(atMost == 0 || upperEnds(minGroup).contains(atMost))
          .as("the upper end %d follows from a rounded count: %s", atMost, name)
          .isTrue();
    }
  }

  private List<Long> fromRoundedCounts(int minGroup) {
    var percents = new ArrayList<Long>();
    var shown = rounded(part, all, minGroup);
    percents.add(Judge.wholePercent(shown, all));
    var ofOpenBars = openAll == 0 ? 0 : rounded(openPart, openAll, minGroup);
    percents.add(Judge.wholePercent(part - openPart + ofOpenBars, all));
    // Two or three rounded counts that add up to 100%; any may get the last point.
    var both = 100.0 * shown / (shown + rounded(all - part, all, minGroup));
    percents.addAll(List.of((long) Math.ceil(both - 0.5), (long) Math.floor(both + 0.5)));
    if (withoutVersion > 0) {
      var known = all - part - withoutVersion;
      var rest =
          rounded(withoutVersion, all, minGroup) + (known == 0 ? 0 : rounded(known, all, minGroup));
      // A reader can add up whole bars anyway, so a part that consists of them needs no rounding,
      // even where the two other groups are rounded.
      for (var count : List.of(shown, part - openPart + ofOpenBars)) {
        var ofThree = 100.0 * count / (count + rest);
        percents.addAll(List.of((long) Math.floor(ofThree), (long) Math.ceil(ofThree)));
      }
    }
    // The lower end of a range.
    var least =
        Math.max(
            minGroup,
            all - part < minGroup ? all - minGroup + 1 : nearest(part, minGroup) - minGroup / 2);
    percents.add(Math.max(1, 100 * least / all));
    return percents;
  }

  private List<Long> upperEnds(int minGroup) {
    return LongStream.of(nearest(part, minGroup) + (minGroup - 1) / 2, all - minGroup, all - 1)
        .mapToObj(most -> Math.min(99, (long) Math.ceil(100.0 * most / all)))
        .toList();
  }

  /** The manual's rounding: a multiple of the smallest group, and half a group for a few. */
  private static long rounded(long some, long whole, int minGroup) {
    var nearlyAll = Math.max(minGroup, whole - minGroup / 2);
    if (some < minGroup) {
      return minGroup / 2;
    }
    return whole - some < minGroup ? nearlyAll : Math.min(nearlyAll, nearest(some, minGroup));
  }

  private static long nearest(long count, int minGroup) {
    return Math.round((double) count / minGroup) * minGroup;
  }
}
