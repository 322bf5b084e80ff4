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
   * @param isLinked whether ids identify the members across days
   * @param looksShortLived whether they were seen only once, in their first day of uptime
   * @param interval the day of their last report, or for long-lived members with ids the first day
   *     of that 90-day id period
   */
  record Cohort(boolean isLinked, boolean looksShortLived, LocalDate interval, long kind) {}

  /**
   * The number of installations or nodes in a cohort (a group with the same versions and rough
   * size).
   *
   * @param inSecondDay those that no id identifies across days and that had been up for one to two
   *     days
   * @param absent those whose last report is older than the day before all ids last changed
   */
  record Size(Cohort cohort, long all, long inSecondDay, long absent) {}

  /**
   * How many members of a cohort (a group of alike installations) the figures use. Each number
   * includes the one before it.
   *
   * @param lasting the active members that are not short-lived
   * @param counted the active members
   * @param listed the members that are checked for risks, including short-lived ones that are not
   *     active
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
     * Returns the first day of the interval with the most installations, up to and including {@code
     * latest}. The later interval wins a tie.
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
   * A week's installations, after those of its latest interval (a day, or the days with the same
   * ids) were filled up to the number in its busiest interval.
   *
   * @param counted all of the latest interval, plus those taken from the busiest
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
   * Returns how many members of each cohort (group of alike installations) count as active. All
   * cohorts must agree in {@code isLinked}, which says whether ids identify them across days.
   *
   * @param latest the latest days within which no long-lived installation is counted twice
   */
  private static List<Quota> quotas(
      List<Size> sizes, Fleet seen, DaySpan latest, LocalDate lastDay) {
    // A long-lived server that has just restarted looks short-lived, so such servers are the first
    // to replace long-lived ones that are missing on the last day.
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
   * Counts the installations whose ids survive a restart, and adds {@code returners} to the days
   * before all ids changed. Returners are old installations, such as laptops, that reported only
   * after the change. They are assumed to run the same versions as others that skip days.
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
   * Counts the nodes that no id identifies across days. For days before {@code lastDay}, it leaves
   * out those that only looked short-lived: processes still up on the next day, and restarts of
   * servers that the busiest day already counts.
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
   * Takes all installations of the week's latest interval (a day, or the days with the same ids),
   * and makes up any shortfall against its busiest interval with the kinds of installations that
   * are missing.
   *
   * @param available installations that are used first to replace missing ones of the same versions
   *     and size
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
   * Adds today's installations to those counted on the finished days. Today lacks the reports that
   * are not yet due, so it removes nobody. Where today's installations may be already counted ones
   * with the same versions and size, only the surplus is added.
   */
  private static Fleet plusToday(
      Fleet counted, Fleet seen, KindCounts restarted, DaySpan latest, LocalDate lastDay) {
    var today = seen.lasting.intervals.higherKey(lastDay);
    today = today == null ? seen.shortLived.intervals.higherKey(lastDay) : today;
    if (today == null) {
      return counted;
    }
    // These counted installations may reappear in today's messages without being recognized: the
    // short-lived ones, and also the long-lived ones unless their ids are still valid today.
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
