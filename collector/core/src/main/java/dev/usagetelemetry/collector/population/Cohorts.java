package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Decides how many installations count as active when ids cannot follow them through the whole
 * week. That is the case without lasting ids (ids that survive a restart), for short-lived
 * installations, and in the week in which all ids change. Adding up the days would count such
 * installations several times.
 *
 * <p>The week is divided into intervals within which nobody is counted twice: single days, or for
 * installations with lasting ids the days before and after the change of ids. The latest interval
 * counts in full. If an earlier interval had more installations, the difference is filled with
 * installations of that interval, of the kinds that have become fewer.
 *
 * <p>A kind is a hash of what a risk depends on: the versions of the product, its components and
 * Java, whether the server is insecure, and the rough size of the installation. As a result, a
 * finished upgrade shows at once, servers that are off on a weekend still count, and a week of test
 * runs counts as its busiest day.
 */
final class Cohorts {

  /**
   * A group of installations or nodes that are alike in versions, security and rough size.
   *
   * @param isLinked whether the members have ids that identify them across days
   * @param looksShortLived whether they were seen only once, in their first day of uptime
   * @param interval the day on which they last reported, or the first day of that period of ids
   */
  record Cohort(boolean isLinked, boolean looksShortLived, LocalDate interval, long kind) {}

  /**
   * The number of installations or nodes in a cohort (a group with the same versions and rough
   * size).
   *
   * @param inSecondDay those that no id identifies and that had been up for one to two days
   * @param absent those that had stopped reporting before the last day of the previous 90-day ids
   */
  record Size(Cohort cohort, long all, long inSecondDay, long absent) {}

  /**
   * How many members of a cohort the figures use. Each number includes the one before it.
   *
   * @param lasting the members that count as active and not short-lived
   * @param counted the members that count as active
   * @param listed the members that are checked for risks, which includes all short-lived ones
   */
  record Quota(Cohort cohort, long lasting, long counted, long listed) {}

  /**
   * The number of installations of each kind in each interval (a day, or the days with the same
   * ids), keyed by the interval's first day. Instances are immutable.
   */
  private record Week(NavigableMap<LocalDate, KindCounts> intervals) {

    static final Week EMPTY = new Week(new TreeMap<>());

    static Week of(List<Size> sizes, ToLongFunction<Size> count) {
      var intervals = new TreeMap<LocalDate, KindCounts>();
      sizes.stream()
          .collect(
              groupingBy(
                  size -> size.cohort.interval,
                  groupingBy(size -> size.cohort.kind, summingLong(count))))
          .forEach((interval, counts) -> intervals.put(interval, KindCounts.of(counts)));
      return new Week(intervals);
    }

    KindCounts on(LocalDate interval) {
      return intervals.getOrDefault(interval, KindCounts.EMPTY);
    }

    long get(Cohort cohort) {
      return on(cohort.interval).get(cohort.kind);
    }

    KindCounts total() {
      return intervals.values().stream().reduce(KindCounts.EMPTY, KindCounts::plus);
    }

    Week plus(LocalDate interval, KindCounts added) {
      return with(interval, on(interval).plus(added));
    }

    Week minus(LocalDate interval, KindCounts removed) {
      return with(interval, on(interval).minus(removed));
    }

    private Week with(LocalDate interval, KindCounts counts) {
      var changed = new TreeMap<>(intervals);
      changed.put(interval, counts);
      return new Week(changed);
    }

    /**
     * Returns the interval up to {@code latest} that has the most installations, the later one in a
     * tie.
     */
    LocalDate busiestUntil(LocalDate latest) {
      var busiest = latest;
      for (var interval : intervals.headMap(latest, false).descendingKeySet()) {
        busiest = on(interval).total() > on(busiest).total() ? interval : busiest;
      }
      return busiest;
    }
  }

  private record Fleet(Week lasting, Week shortLived) {}

  /**
   * The installations that count for a week, after its latest day or period was filled up to the
   * size of its busiest one.
   *
   * @param counted all of the latest day or period, plus those taken from the busiest
   * @param substitutes servers that look short-lived, but are taken for restarts of missing ones
   */
  private record TopUp(Week counted, KindCounts substitutes) {}

  private Cohorts() {}

  /**
   * Returns how many members of each cohort (group of alike installations) count as active.
   *
   * @param lastDay the last day that is over
   * @param onlyAfterChange how many long-lived installations are expected to have reported in this
   *     week only after all ids changed; see {@link Returners}
   */
  static List<Quota> quotas(List<Size> sizes, LocalDate lastDay, long onlyAfterChange) {
    var linked = sizes.stream().filter(size -> size.cohort.isLinked).toList();
    var unlinked = sizes.stream().filter(size -> !size.cohort.isLinked).toList();
    var ids = DaySpan.ofIds(lastDay);
    var quotas = new ArrayList<Quota>();
    quotas.addAll(
        quotas(unlinked, withoutRestarts(unlinked, lastDay), DaySpan.day(lastDay), lastDay));
    quotas.addAll(quotas(linked, withReturners(linked, ids.from(), onlyAfterChange), ids, lastDay));
    return quotas;
  }

  /**
   * Returns how many members of each cohort (group of alike installations) count as active. Either
   * all or none of the cohorts must have ids that identify them across days.
   *
   * @param latest the latest days within which no long-lived installation is counted twice
   */
  private static List<Quota> quotas(
      List<Size> sizes, Fleet seen, DaySpan latest, LocalDate lastDay) {
    // Within a single day, a long-lived server that has just restarted looks short-lived. Such
    // servers are the first to replace the long-lived ones that are missing on the last day.
    var mayHaveRestarted =
        latest.from().equals(lastDay) ? seen.shortLived.on(lastDay) : KindCounts.EMPTY;
    var lasting = topUp(seen.lasting, latest.from(), mayHaveRestarted);
    var restarted = Week.EMPTY.plus(lastDay, lasting.substitutes);
    var shortLived = seen.shortLived.minus(lastDay, lasting.substitutes);
    var closedDays =
        new Fleet(lasting.counted, topUp(shortLived, lastDay, KindCounts.EMPTY).counted);
    var counted = plusToday(closedDays, seen, lasting.substitutes, latest, lastDay);

    var quotas = new ArrayList<Quota>();
    for (var size : sizes) {
      var cohort = size.cohort;
      if (cohort.looksShortLived) {
        var restarts = restarted.get(cohort);
        quotas.add(
            new Quota(
                cohort,
                restarts,
                restarts + counted.shortLived.get(cohort),
                restarts + shortLived.get(cohort)));
      } else {
        var count = counted.lasting.get(cohort);
        quotas.add(new Quota(cohort, count, count, count));
      }
    }
    return quotas;
  }

  private static Fleet asSeen(List<Size> sizes) {
    return new Fleet(
        Week.of(sizes.stream().filter(size -> !size.cohort.looksShortLived).toList(), Size::all),
        Week.of(sizes.stream().filter(size -> size.cohort.looksShortLived).toList(), Size::all));
  }

  /**
   * Counts the installations that have lasting ids, and adds {@code returners} to the days before
   * all ids changed. Those have reported only after the change, like a laptop, and are assumed to
   * run the same versions as others that skip days.
   */
  private static Fleet withReturners(List<Size> sizes, LocalDate change, long returners) {
    var beforeChange =
        sizes.stream()
            .filter(size -> !size.cohort.looksShortLived && size.cohort.interval.isBefore(change))
            .sorted(Comparator.comparingLong(size -> size.cohort.kind))
            .toList();
    ToLongFunction<Size> weight =
        beforeChange.stream().anyMatch(size -> size.absent > 0) ? Size::absent : Size::all;
    var weightLeft = beforeChange.stream().mapToLong(weight).sum();
    var returnersLeft = returners;
    Map<Size, Long> added = new HashMap<>();
    for (var size : beforeChange) {
      var part = weightLeft == 0 ? 0 : returnersLeft * weight.applyAsLong(size) / weightLeft;
      added.put(size, part);
      returnersLeft -= part;
      weightLeft -= weight.applyAsLong(size);
    }
    var lasting = sizes.stream().filter(size -> !size.cohort.looksShortLived).toList();
    return new Fleet(
        Week.of(lasting, size -> size.all + added.getOrDefault(size, 0L)),
        asSeen(sizes).shortLived);
  }

  /**
   * Counts the nodes without lasting ids. On days before {@code lastDay}, it drops those that only
   * looked short-lived: processes still up on the next day, and restarts of servers that the
   * busiest day already counts.
   */
  private static Fleet withoutRestarts(List<Size> sizes, LocalDate lastDay) {
    var seen = asSeen(sizes);
    var inSecondDay = Week.of(sizes, Size::inSecondDay);
    var busiest = seen.lasting.on(seen.lasting.busiestUntil(lastDay));
    var shortLived = seen.shortLived;
    for (var day : seen.shortLived.intervals.headMap(lastDay, false).keySet()) {
      var lasting = seen.lasting.on(day);
      var restarts = busiest.minus(lasting).take(Math.max(0, busiest.total() - lasting.total()));
      shortLived = shortLived.minus(day, restarts.max(inSecondDay.on(day.plusDays(1))));
    }
    return new Fleet(seen.lasting, shortLived);
  }

  /**
   * Counts all installations of the week's latest day or period, and adds missing ones from its
   * busiest until the total is as high as there.
   *
   * @param available installations that may replace a missing one with the same versions and size
   */
  private static TopUp topUp(Week week, LocalDate latest, KindCounts available) {
    var busiest = week.busiestUntil(latest);
    var deficit = week.on(busiest).total() - week.on(latest).total();
    var missing = week.on(busiest).minus(week.on(latest));
    var substitutes = missing.min(available).take(deficit);
    var fromBusiest = missing.minus(substitutes).take(deficit - substitutes.total());
    return new TopUp(
        Week.EMPTY.plus(latest, week.on(latest)).plus(busiest, fromBusiest), substitutes);
  }

  /**
   * Adds the installations of the unfinished day. That day lacks every node whose report is not yet
   * due, so it replaces nobody. Its installations may be the same as the counted ones of their
   * kind, so only the surplus is added.
   */
  private static Fleet plusToday(
      Fleet counted, Fleet seen, KindCounts restarted, DaySpan latest, LocalDate lastDay) {
    var today = seen.lasting.intervals.higherKey(lastDay);
    today = today == null ? seen.shortLived.intervals.higherKey(lastDay) : today;
    if (today == null) {
      return counted;
    }
    // Unless all ids changed today, an installation that ids identify is not counted twice, so only
    // short-lived ones can be duplicates.
    var mayBeTheSame =
        latest.contains(today)
            ? counted.shortLived.total()
            : counted.shortLived.total().plus(counted.lasting.total()).plus(restarted);
    var surplus = seen.lasting.on(today).plus(seen.shortLived.on(today)).minus(mayBeTheSame);
    var shortLived = surplus.min(seen.shortLived.on(today));
    return new Fleet(
        counted.lasting.plus(today, surplus.minus(shortLived)),
        counted.shortLived.plus(today, shortLived));
  }
}
