package dev.usagetelemetry.collector.suppression;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Rounded counts of groups that have each node once, with percentages that add up. A hidden group
 * has the rest. The percentages are computed from what is shown, so they tell nothing more.
 */
public final class Partition {

  private final Rounder rounder;
  private final List<Long> counts;
  private final long total;
  private final List<Long> rounded;

  /** In tenths, if the counts are exact. */
  private final long[] percents;

  Partition(Rounder rounder, List<Long> counts, long total, long percent) {
    this.rounder = rounder;
    this.counts = counts;
    this.total = total;
    this.rounded = counts.stream().map(count -> rounder.part(count, total)).toList();
    this.percents = apportion(rounded, percent);
  }

  /** By the largest remainders, after a first point for each group that is not empty. */
  static long[] apportion(List<Long> counts, long points) {
    var scale = (double) points / Math.max(1, counts.stream().mapToLong(Long::longValue).sum());
    var given =
        counts.stream()
            .mapToLong(
                count -> Math.max(Long.signum(count), (long) (count * scale) - counts.size()))
            .toArray();
    Comparator<Integer> byClaim =
        Comparator.comparingDouble(at -> counts.get(at) * scale - given[at]);
    for (var left = points - LongStream.of(given).sum(); left > 0; left--) {
      IntStream.range(0, given.length).boxed().max(byClaim).ifPresent(at -> given[at]++);
    }
    return given;
  }

  /** The group at a place. */
  public Proportion get(int group) {
    return shown(counts.get(group), percents[group]);
  }

  /** Divides a group further. The percentages of the parts add up to the group's. */
  public Partition divide(int group, List<Long> parts) {
    return new Partition(rounder, parts, total, percents[group]);
  }

  /** Some of a group, on the scale of its percentage. */
  public Proportion within(int group, long count) {
    return shown(
        count, Figure.parts(rounder.part(count, total), rounded.get(group), percents[group]));
  }

  private Proportion shown(long count, long percent) {
    if (rounder.isSmall(count)) {
      return rounder.hidden();
    }
    return new Proportion(
        new Figure(rounder.part(count, total)),
        rounder.minGroup() <= 1 ? Figure.ofTenths(percent) : new Figure(percent),
        null);
  }
}
