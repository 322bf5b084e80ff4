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
 * The rules that turn counts into publishable {@link Figure}s. A group is small if fewer than
 * {@code --min-group} installations are known to be behind it, however many nodes it has. A count
 * of nodes is therefore passed as a {@link Headcount}, while a plain number is a count of
 * installations. Each rule returns null for a number that it hides. The rules for sums are in
 * {@link Sum}, and those for lines in {@link Trend}.
 */
public final class Threshold {

  private final int minGroup;
  private final Rounder rounder;

  /**
   * Creates the threshold. Only the command line does so, from {@code --min-group}.
   *
   * @param minGroup the number of installations that a group needs to be published
   */
  public Threshold(int minGroup) {
    this.minGroup = minGroup;
    this.rounder = new Rounder(minGroup);
  }

  /**
   * Returns the minimum group size, so that an output can state it. Code that makes figures must
   * call one of the rules instead of comparing with this number.
   */
  @JsonValue
  public int minGroup() {
    return minGroup;
  }

  /** Returns whether even single installations may be shown, as with {@code --min-group 1}. */
  public boolean hidesNothing() {
    return minGroup <= 1;
  }

  /**
   * Returns an exact count of installations, or null if they are too few. For one of several counts
   * that add up to a total, use {@link #breakdown}.
   */
  public @Nullable Figure count(long installations) {
    return installations < minGroup ? null : new Figure(installations);
  }

  /**
   * Returns the exact size of a group, or null if the group is empty or has too few installations.
   */
  public @Nullable Figure count(Headcount group) {
    return group.isEnough(minGroup) ? new Figure(group.count()) : null;
  }

  /** Returns an exact count of installations, or null if it is zero or too small. */
  public @Nullable Figure nonZeroCount(long installations) {
    return installations == 0 ? null : count(installations);
  }

  /**
   * Returns an exact count of installations, or null if it is too small. Zero is returned as a
   * figure, because it singles nobody out.
   */
  public @Nullable Figure countOrZero(long installations) {
    return installations == 0 ? new Figure(0) : count(installations);
  }

  /** Returns the number that a hidden count of installations is said to be "fewer than". */
  public Figure limit() {
    return new Figure(minGroup);
  }

  /**
   * Adds up counts that are already published, which reveals nothing new. The sum of no counts is
   * zero.
   */
  public Figure total(List<Figure> shown) {
    return new Figure(shown.stream().mapToLong(each -> each.number().longValue()).sum());
  }

  /**
   * Returns the publishable groups of a chart in which each node is in exactly one group.
   *
   * @param nodes the nodes by their group's label
   */
  public Breakdown breakdown(Map<String, Headcount> nodes) {
    return Grouping.of(minGroup, Integer.MAX_VALUE, nodes).breakdown(rounder, null);
  }

  /**
   * Returns each day's publishable groups for a chart over time. Whether numbers must be
   * approximate is decided once for all days.
   */
  public <K> Map<K, Breakdown> breakdowns(SortedMap<K, Map<String, Headcount>> days) {
    return Grouping.ofDays(rounder, days);
  }

  /**
   * Returns whether both a part and its total may be published, which requires that neither the
   * part nor the rest is a small group.
   */
  public boolean maySetApart(long part, long total) {
    return !isSmall(part) && !isSmall(total - part);
  }

  /**
   * Returns the lower end of a range of installations. A lower end below the threshold is published
   * as 1, which reveals nothing.
   */
  public Figure lowerEnd(long from) {
    return new Figure(from < minGroup ? 1 : from);
  }

  /**
   * Returns the upper end of a range of installations, or null if it is too small. It is raised if
   * its distance from the lower end would reveal a small group.
   */
  public @Nullable Figure upperEnd(long from, long to) {
    return to < minGroup ? null : new Figure(isSmall(to - from) ? from + minGroup : to);
  }

  /**
   * Rounds a count that belongs to no chart to the nearest multiple of the minimum group size, so
   * that comparing it with a chart reveals no small group. Returns zero for an empty group, and
   * null for a small group.
   */
  public @Nullable Figure rounded(Headcount group) {
    return group.isSmall(minGroup) ? null : new Figure(rounder.nearestMultiple(group.count()));
  }

  /**
   * Returns the {@link #rounded} size of a part of a published group. The result never exceeds the
   * group's count, and is null if either is hidden.
   */
  public @Nullable Figure roundedPartOf(Proportion group, Headcount part) {
    var all = group.count();
    var some = rounded(part);
    return all == null || some == null ? null : Collections.min(List.of(all, some));
  }

  /**
   * Rounds the cells of a cross table down to a multiple of {@link #step}. A cell below that step
   * becomes null. The result is empty if a cell has many nodes of only a few installations, which
   * rounding would not hide.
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

  /**
   * Returns the multiple to which the cells of a cross table are rounded down: about the nodes of a
   * smallest publishable group.
   */
  public Figure step(Headcount all) {
    return new Figure(rounder.step(all));
  }

  /**
   * Returns the share that has a property among those that report it, for a chart that {@link
   * SubtractionGuard} does not check. The count and its total are rounded where they would reveal
   * how many lack the property or do not report it.
   *
   * @param silent the members whose messages lack the property's field
   * @return null if too few report the property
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
   * Returns the publishable shares of those {@code with} and {@code without} a property, among
   * those that report it, or null if too few report it.
   *
   * @param completeness incomplete if any member that could have reported the property has not done
   *     so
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

  /**
   * Rounds three groups for publication: those that have a property, the unknown ones, and those
   * that lack it, in that order. It is for a table that {@link SubtractionGuard} does not check.
   */
  public Partition partition(List<Partition.Group> groups) {
    return Partition.of(rounder, groups);
  }

  /**
   * Returns the percentages of counts that are already published. They have one decimal, and add up
   * to exactly 100.
   */
  public List<Figure> percents(List<Figure> shown) {
    var counts = shown.stream().map(each -> each.number().longValue()).toList();
    return LongStream.of(Partition.apportion(counts, 1000)).mapToObj(Figure::ofTenths).toList();
  }

  /**
   * Returns a fraction of time in whole percent, rounded down, but not from above 0 to 0. It is a
   * mean over installations, so the result is null if they are too few.
   */
  public @Nullable Figure percentOfTime(double share, long installations) {
    return installations < minGroup
        ? null
        : new Figure(Math.max(share > 0 ? 1 : 0, (long) (100 * share)));
  }

  /**
   * Returns a group's number of installations times {@code toExposure / fromExposure}, which are
   * amounts of observation such as node-days. A reader may know both and undo the scaling, so a
   * small group gives null.
   */
  public @Nullable Figure extrapolated(Headcount group, double fromExposure, double toExposure) {
    return group.isSmall(minGroup)
        ? null
        : new Figure(Math.round(toExposure * group.shares() / fromExposure));
  }

  /**
   * Returns the given median of a group as a figure, or null if the group has too few
   * installations.
   */
  public @Nullable Figure median(long value, Headcount all) {
    return all.isEnough(minGroup) ? new Figure(value) : null;
  }

  /**
   * Returns a point in time in seconds since 1970 with {@code --min-group 1}, and otherwise null,
   * because it could identify a single server.
   */
  public @Nullable Figure time(Instant moment) {
    return hidesNothing() ? new Figure(moment.getEpochSecond()) : null;
  }

  private boolean isSmall(long installations) {
    return installations > 0 && installations < minGroup;
  }

  /** Returns the words that replace a hidden count in a sentence, such as "fewer than 20". */
  public String fewerThan() {
    return "fewer than " + minGroup;
  }

  /** Returns the words that say what counts are rounded to, such as "a multiple of 20". */
  public String multiple() {
    return "a multiple of " + minGroup;
  }
}
