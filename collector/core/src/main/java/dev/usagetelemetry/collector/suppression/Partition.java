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
  private final long[] percents;

  Partition(Rounder rounder, List<Long> counts, long total, long percent) {
    this.rounder = rounder;
    this.counts = counts;
    this.total = total;
    this.rounded = counts.stream().map(count -> rounder.part(count, total)).toList();
    this.percents = apportion(rounded, percent);
  }

  /** Sainte-Lague's method, after a first point for each group that is not empty. */
  private static long[] apportion(List<Long> counts, long points) {
    var given = counts.stream().mapToLong(Long::signum).toArray();
    Comparator<Integer> byClaim =
        Comparator.comparingDouble(at -> counts.get(at) / (given[at] + 0.5));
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
    return rounder.minGroup() <= 1
        ? rounder.of(count, total)
        : new Proportion(new Figure(rounder.part(count, total)), new Figure(percent), null);
  }
}
