package dev.usagetelemetry.collector.suppression;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that turn counts of nodes or installations into {@link Figure}s. Each returns null for
 * what it hides. Sums have theirs in {@link Sum}.
 */
public final class Threshold {

  private final int minGroup;
  private final Rounder rounder;

  /**
   * Only the command line makes one, from {@code --min-group}.
   *
   * @param minGroup how many a group needs to be shown
   */
  public Threshold(int minGroup) {
    this.minGroup = minGroup;
    this.rounder = new Rounder(minGroup);
  }

  /** For the outputs, which state it. Code that makes figures must use a rule instead. */
  @JsonValue
  public int minGroup() {
    return minGroup;
  }

  /** Whether the figures are for the owner of the whole fleet, from whom nothing is hidden. */
  public boolean isOwnFleet() {
    return minGroup <= 1;
  }

  /** An exact count. For one of several that add up to a total, use {@link #breakdown}. */
  public @Nullable Figure count(long count) {
    return count < minGroup ? null : new Figure(count);
  }

  /** The same, but never zero. */
  public @Nullable Figure nonZeroCount(long count) {
    return count == 0 ? null : count(count);
  }

  /** The same, but zero is shown: it sets nobody apart. */
  public @Nullable Figure countOrZero(long count) {
    return count == 0 ? new Figure(0) : count(count);
  }

  /** The sum of counts that are shown anyway, so it tells nothing new. Zero if there are none. */
  public Figure total(List<Figure> shown) {
    return new Figure(shown.stream().mapToLong(each -> each.number().longValue()).sum());
  }

  /** A mean of counts, as a whole number. */
  public @Nullable Figure mean(double mean) {
    return mean < minGroup ? null : new Figure(Math.round(mean));
  }

  /** Groups that add up to all nodes, from the nodes with each label. */
  public Breakdown breakdown(Map<String, Long> nodes) {
    return Breakdown.of(minGroup, nodes);
  }

  /**
   * Counts whose sum a reader may know, and that cannot be merged. It hides the small ones, and
   * more of them until the hidden ones are large enough together.
   */
  public List<@Nullable Figure> summands(List<Long> counts) {
    var hidden = counts.stream().filter(count -> count < minGroup).mapToLong(Long::longValue).sum();
    var smallestShown = (long) minGroup;
    for (var count : counts.stream().sorted().toList()) {
      if (count >= minGroup && isSmall(hidden)) {
        hidden += count;
        smallestShown = count + 1;
      }
    }
    var figures = new ArrayList<@Nullable Figure>();
    for (long count : counts) {
      figures.add(count < smallestShown ? null : new Figure(count));
    }
    return figures;
  }

  /** A count that is shown beside that of a subset, unless their difference is a small group. */
  public @Nullable Figure superset(long count, long subset) {
    return isSmall(count - subset) ? null : count(count);
  }

  /** Whether a group may be shown without some of its nodes, if a reader knows its full size. */
  public boolean allowsRemoving(long removed, long remaining) {
    return removed > 0 && !isSmall(removed) && !isSmall(remaining);
  }

  /** The lower end of a range that is not empty. A small one becomes 1, which says nothing. */
  public Figure lowerEnd(long from) {
    return new Figure(from < minGroup ? 1 : from);
  }

  /** The upper end of a range, raised until its distance from the lower one is no small group. */
  public @Nullable Figure upperEnd(long from, long to) {
    return to < minGroup ? null : new Figure(isSmall(to - from) ? from + minGroup : to);
  }

  /**
   * A count that belongs to no chart, as the nearest multiple of the smallest group. So nobody can
   * find a small group by comparing it with a chart.
   */
  public @Nullable Figure rounded(long count) {
    return count < minGroup ? null : new Figure(rounder.nearestMultiple(count));
  }

  /** The same, but zero is shown. */
  public @Nullable Figure roundedOrZero(long count) {
    return count == 0 ? new Figure(0) : rounded(count);
  }

  /**
   * The same for some of a group that is shown: never more than it, and nothing if it is hidden.
   */
  public @Nullable Figure roundedPartOf(Proportion group, long count) {
    var all = group.count();
    var some = roundedOrZero(count);
    return all == null || some == null ? null : Collections.min(List.of(all, some));
  }

  /** A count as the next lower multiple, and never zero: for the cells of a cross table. */
  public @Nullable Figure roundedDown(long count) {
    var step = Math.max(1, minGroup);
    return count < step ? null : new Figure(count / step * step);
  }

  /** The percentage of a {@link #proportion} without a decimal; null if the group is small. */
  public @Nullable Figure roundedPercent(long count, long total) {
    return isTooFew(total) || isSmall(count)
        ? null
        : new Figure(Figure.parts(rounder.part(count, total), total, 100));
  }

  /**
   * Some of a total, for a chart that no guard compares with the others: rounded, and hidden if
   * they are few. Nobody and everybody are exact, since they set no group apart.
   *
   * @return null if the total is too small
   */
  public @Nullable Proportion proportion(long count, long total) {
    return proportion(count, count, total);
  }

  /** The same for an estimate, which must not lift a small observed group over the threshold. */
  public @Nullable Proportion proportion(long observed, long estimated, long total) {
    if (isTooFew(total)) {
      return null;
    } else if (isSmall(observed) || isSmall(estimated)) {
      return rounder.hidden();
    }
    return rounder.of(rounder.part(estimated, total), total);
  }

  /**
   * The same of a total that is shown {@link #rounded}. Neither "everybody" nor the percentage may
   * then tell the exact total.
   */
  public @Nullable Proportion proportionOfRounded(long observed, long estimated, long total) {
    if (isTooFew(total) || isSmall(observed) || isSmall(estimated)) {
      return proportion(observed, estimated, total);
    }
    var all = rounder.nearestMultiple(total);
    var count = rounder.nearestMultiple(Math.min(estimated, total));
    if (count < all || estimated >= total) {
      return rounder.of(count, all);
    }
    // Most are not all, even if both round to the same number.
    return all > minGroup
        ? rounder.of(all - minGroup / 2, all)
        : new Proportion(new Figure(count), null, null);
  }

  /**
   * Groups that have each node or installation once, for a table that no guard compares with the
   * charts.
   */
  public Partition partition(List<Long> counts) {
    return new Partition(
        rounder,
        counts,
        counts.stream().mapToLong(Long::longValue).sum(),
        isOwnFleet() ? 1000 : 100);
  }

  /**
   * The percentages of counts that are shown anyway, with one decimal, so that they add up to 100.
   */
  public List<Figure> percents(List<Figure> shown) {
    var counts = shown.stream().map(each -> each.number().longValue()).toList();
    return LongStream.of(Partition.apportion(counts, 1000)).mapToObj(Figure::ofTenths).toList();
  }

  /**
   * A share of time in whole percent, rounded down. It is a mean over nodes, so they must be many.
   */
  public @Nullable Figure percentOfTime(double share, long nodes) {
    return isTooFew(nodes) ? null : new Figure(Math.max(share > 0 ? 1 : 0, (long) (100 * share)));
  }

  /**
   * How many there would be in one exposure, at the rate of a count in another. A reader may know
   * both exposures, so the count must not be a small group.
   */
  public @Nullable Figure extrapolated(long count, double fromExposure, double toExposure) {
    return isSmall(count) ? null : new Figure(Math.round(toExposure * count / fromExposure));
  }

  /**
   * Some nodes that have the same value.
   *
   * @param value null if it is unknown
   */
  public record Frequency(@Nullable Long value, long nodes) {}

  /**
   * The value that half of the nodes reach; null if it is unknown, or the total is too small.
   *
   * @param ordered by value; nodes that are missing from it come last
   */
  public @Nullable Figure median(List<Frequency> ordered, long total) {
    var nodes = 0L;
    for (var frequency : ordered) {
      nodes += frequency.nodes();
      if (2 * nodes >= total) {
        var value = frequency.value();
        return value == null || isTooFew(total) ? null : new Figure(value.longValue());
      }
    }
    return null;
  }

  private boolean isSmall(long count) {
    return rounder.isSmall(count);
  }

  private boolean isTooFew(long total) {
    return total < Math.max(1, minGroup);
  }

  /** In place of a hidden count in a sentence: "fewer than 20". */
  public String fewerThan() {
    return "fewer than " + minGroup;
  }

  /** What counts are rounded to, for a sentence: "a multiple of 20". */
  public String multiple() {
    return "a multiple of " + minGroup;
  }
}
