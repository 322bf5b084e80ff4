package dev.usagetelemetry.collector.suppression;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that turn counts into {@link Figure}s. A group is small if fewer than {@code
 * --min-group} installations are known to be behind it, however many nodes it has. A count of nodes
 * therefore comes as a {@link Headcount}, and a bare number is one of installations. Each rule
 * returns null for what it hides. Sums have their rules in {@link Sum}, and lines in {@link Trend}.
 */
public final class Threshold {

  private final int minGroup;
  private final Rounder rounder;

  /**
   * Only the command line makes one, from {@code --min-group}.
   *
   * @param minGroup how many installations a group needs to be shown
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

  /** Whether single installations may be shown, as with {@code --min-group 1}. */
  public boolean hidesNothing() {
    return minGroup <= 1;
  }

  /** An exact count. For one of several that add up to a total, use {@link #breakdown}. */
  public @Nullable Figure count(long installations) {
    return installations < minGroup ? null : new Figure(installations);
  }

  /** The exact size of a group that is not empty. */
  public @Nullable Figure count(Headcount group) {
    return group.isEnough(minGroup) ? new Figure(group.count()) : null;
  }

  /** An exact count, but never zero. */
  public @Nullable Figure nonZeroCount(long installations) {
    return installations == 0 ? null : count(installations);
  }

  /** An exact count, also zero, which sets nobody apart. */
  public @Nullable Figure countOrZero(long installations) {
    return installations == 0 ? new Figure(0) : count(installations);
  }

  /** What stands in place of a hidden count of installations. */
  public Figure limit() {
    return new Figure(minGroup);
  }

  /** The sum of counts that are shown anyway, so it tells nothing new. Zero if there are none. */
  public Figure total(List<Figure> shown) {
    return new Figure(shown.stream().mapToLong(each -> each.number().longValue()).sum());
  }

  /** Groups that add up to all nodes, from the nodes with each label. */
  public Breakdown breakdown(Map<String, Headcount> nodes) {
    return Grouping.of(minGroup, Integer.MAX_VALUE, nodes).breakdown(rounder, null);
  }

  /** Returns a {@link #breakdown} for each day of a chart, with one decision for all days. */
  public <K> Map<K, Breakdown> breakdowns(SortedMap<K, Map<String, Headcount>> days) {
    return Grouping.ofDays(rounder, days);
  }

  /**
   * Returns whether both a part and its total may be shown, since neither it nor the rest is small.
   */
  public boolean maySetApart(long part, long total) {
    return !isSmall(part) && !isSmall(total - part);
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
   * A count that belongs to no chart, as the nearest multiple of the smallest group, so that nobody
   * can find a small group by comparing it with a chart. Zero is shown.
   */
  public @Nullable Figure rounded(Headcount group) {
    return group.isSmall(minGroup) ? null : new Figure(rounder.nearestMultiple(group.count()));
  }

  /** Some of a group that is shown, {@link #rounded}: never more, and nothing if it is hidden. */
  public @Nullable Figure roundedPartOf(Proportion group, Headcount part) {
    var all = group.count();
    var some = rounded(part);
    return all == null || some == null ? null : Collections.min(List.of(all, some));
  }

  /**
   * The cells of a cross table, rounded down to about the nodes of the smallest group. A smaller
   * cell is null. Empty if rounding would not hide the nodes of a few installations from a reader
   * who subtracts.
   *
   * @param all the nodes of all cells
   */
  public Optional<List<@Nullable Figure>> cells(List<Headcount> cells, Headcount all) {
    var step = rounder.step(all);
    var figures = new ArrayList<@Nullable Figure>();
    for (var cell : cells) {
      if (cell.count() >= step && cell.isSmall(minGroup)) {
        return Optional.empty();
      }
      figures.add(cell.count() < step ? null : new Figure(cell.count() / step * step));
    }
    return Optional.of(figures);
  }

  /** What {@link #cells} rounds to. */
  public Figure step(Headcount all) {
    return new Figure(rounder.step(all));
  }

  /**
   * Some of those that report a property, for a chart that no guard compares with the others. Both
   * the count and its total are rounded, so that neither tells how many do not report it.
   *
   * @param silent those whose messages do not tell
   * @return null if too few report it
   */
  public @Nullable Proportion proportion(Headcount with, Headcount without, Headcount silent) {
    var reporting = with.plus(without);
    if (!reporting.isEnough(minGroup)) {
      return null;
    }
    var total = rounder.part(reporting, silent, Rounded.exact(reporting.count() + silent.count()));
    return with.isSmall(minGroup)
        ? rounder.hidden(total)
        : rounder.proportion(rounder.part(with, without, total), total);
  }

  /**
   * Returns a {@link #proportion} as a survey of those that report the property, or null if they
   * are too few.
   *
   * @param completeness incomplete if anybody who could have reported the property has not
   */
  public @Nullable Survey survey(
      Headcount with, Headcount without, Headcount silent, Completeness completeness) {
    var yes = proportion(with, without, silent);
    var no = proportion(without, with, silent);
    if (yes == null || no == null) {
      return null;
    }
    var unknown = Survey.exact(0, yes.total().number().longValue());
    return new Survey(
        new Survey.Group(yes, yes.total()),
        unknown,
        new Survey.Group(no, no.total()),
        completeness);
  }

  /** Rounds one group for each {@link Ternary}, for a table that no guard compares. */
  public Partition partition(List<Partition.Group> groups) {
    return Partition.of(rounder, groups);
  }

  /**
   * The percentages of counts that are shown anyway, with one decimal, so that they add up to 100.
   */
  public List<Figure> percents(List<Figure> shown) {
    var counts = shown.stream().map(each -> each.number().longValue()).toList();
    return LongStream.of(Partition.apportion(counts, 1000)).mapToObj(Figure::ofTenths).toList();
  }

  /** A share of time in whole percent, rounded down. It is a mean, so many must be behind it. */
  public @Nullable Figure percentOfTime(double share, long installations) {
    return installations < minGroup
        ? null
        : new Figure(Math.max(share > 0 ? 1 : 0, (long) (100 * share)));
  }

  /**
   * How many there would be in one exposure, at the rate of a group's installations in another. A
   * reader may know both exposures, so the group must not be small.
   */
  public @Nullable Figure extrapolated(Headcount group, double fromExposure, double toExposure) {
    return group.isSmall(minGroup)
        ? null
        : new Figure(Math.round(toExposure * group.shares() / fromExposure));
  }

  /** A value that half of a group reaches. */
  public @Nullable Figure median(long value, Headcount all) {
    return all.isEnough(minGroup) ? new Figure(value) : null;
  }

  /** A moment in seconds since 1970. It may be that of one server. */
  public @Nullable Figure time(Instant moment) {
    return hidesNothing() ? new Figure(moment.getEpochSecond()) : null;
  }

  private boolean isSmall(long installations) {
    return installations > 0 && installations < minGroup;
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
