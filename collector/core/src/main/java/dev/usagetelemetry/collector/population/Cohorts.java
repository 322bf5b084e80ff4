package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Decides how many count of the installations that no id follows through the whole week: those
 * without lasting ids, short-lived ones, and all in the week in which ids change. One rule covers
 * them. The latest stretch counts in full, and is topped up to the size of the week's busiest
 * stretch with the kinds of installations that it lacks.
 *
 * <p>A stretch is a day, or for linked installations the days with the same ids. A kind is what a
 * risk depends on: the versions of the product, its components and Java, and its security, together
 * with its rough size. So a finished upgrade shows at once, since the latest stretch is as large as
 * before. Those that rest on a weekend still count, and a week of test runs counts as its busiest
 * day.
 */
final class Cohorts {

  /**
   * Installations, or unlinked nodes, that nothing tells apart.
   *
   * @param isYoung whether they look short-lived
   * @param stretch its first day
   */
  record Cohort(boolean isLinked, boolean isYoung, LocalDate stretch, long kind) {}

  /**
   * The size of a cohort.
   *
   * @param inSecondDay how many of its unlinked nodes had been up for one to two days
   * @param absent how many of them had stopped reporting before the last day of the old ids
   */
  record Size(Cohort cohort, long all, long inSecondDay, long absent) {}

  /**
   * What becomes of a cohort. Each number counts from its first member.
   *
   * @param lasting those that are not short-lived
   * @param counted those that count as active
   * @param listed these, and the other short-lived ones, which a risk must not miss
   */
  record Quota(Cohort cohort, long lasting, long counted, long listed) {}

  /** How many there are of each kind, in each stretch. */
  private static final class Stretches {
    private final NavigableMap<LocalDate, Map<Long, Long>> kinds = new TreeMap<>();

    Map<Long, Long> on(LocalDate stretch) {
      return kinds.getOrDefault(stretch, Map.of());
    }

    long get(LocalDate stretch, long kind) {
      return on(stretch).getOrDefault(kind, 0L);
    }

    void add(LocalDate stretch, long kind, long more) {
      kinds.computeIfAbsent(stretch, none -> new TreeMap<>()).merge(kind, more, Long::sum);
    }

    long ofKind(long kind) {
      return kinds.keySet().stream().mapToLong(stretch -> get(stretch, kind)).sum();
    }

    /** Of equally busy stretches, the later one. */
    LocalDate busiestUntil(LocalDate latest) {
      var busiest = latest;
      for (var stretch : kinds.headMap(latest, false).descendingKeySet()) {
        busiest = sum(on(stretch)) > sum(on(busiest)) ? stretch : busiest;
      }
      return busiest;
    }
  }

  private final Stretches old = new Stretches();
  private final Stretches young = new Stretches();
  private final Stretches countedOld = new Stretches();
  private final Stretches countedYoung = new Stretches();

  /** Young ones of the last day that are taken for lasting ones which have restarted. */
  private final Stretches restarted = new Stretches();

  private Cohorts(List<Size> sizes, boolean areLinked, LocalDate last, long onlyAfterChange) {
    sizes.forEach(
        size ->
            (size.cohort.isYoung ? young : old)
                .add(size.cohort.stretch, size.cohort.kind, size.all));
    var latest = areLinked ? DaySpan.ofIds(last).from() : last;
    if (areLinked) {
      addOnlyAfterChange(sizes, latest, onlyAfterChange);
    } else {
      removeRestarts(sizes, last);
    }
    topUp(old, latest, countedOld, latest.equals(last) ? young.on(last) : Map.of())
        .forEach(
            (kind, number) -> {
              restarted.add(last, kind, number);
              young.add(last, kind, -number);
            });
    var unused = topUp(young, last, countedYoung, Map.of());
    addToday(last, areLinked);
  }

  /**
   * The days before a change of ids lack the installations that have reported only after it, such
   * as laptops. These are taken to be of the same kinds as the others that do not report every day.
   */
  private void addOnlyAfterChange(List<Size> sizes, LocalDate change, long number) {
    var before =
        sizes.stream()
            .filter(size -> !size.cohort.isYoung && size.cohort.stretch.isBefore(change))
            .toList();
    ToLongFunction<Size> weight =
        before.stream().anyMatch(size -> size.absent > 0) ? Size::absent : Size::all;
    var weights = before.stream().mapToLong(weight).sum();
    var left = number;
    for (var size :
        before.stream().sorted(Comparator.comparingLong(each -> each.cohort.kind)).toList()) {
      var part = weights == 0 ? 0 : left * weight.applyAsLong(size) / weights;
      old.add(size.cohort.stretch, size.cohort.kind, part);
      left -= part;
      weights -= weight.applyAsLong(size);
    }
  }

  /**
   * Removes from the young processes of the earlier days those that were not short-lived: processes
   * that were still up on the next day, and restarts of servers that the busiest day counts.
   */
  private void removeRestarts(List<Size> sizes, LocalDate last) {
    var lasting = new Stretches();
    sizes.forEach(
        size -> lasting.add(size.cohort.stretch.minusDays(1), size.cohort.kind, size.inSecondDay));
    var busiest = old.on(old.busiestUntil(last));
    for (var day : List.copyOf(young.kinds.headMap(last, false).keySet())) {
      var missing = new TreeMap<Long, Long>();
      busiest.forEach(
          (kind, number) -> missing.put(kind, Math.max(0, number - old.get(day, kind))));
      var restarts = apportion(missing, Math.max(0, sum(busiest) - sum(old.on(day))));
      for (var kind : List.copyOf(young.on(day).keySet())) {
        var removed = Math.max(lasting.get(day, kind), restarts.getOrDefault(kind, 0L));
        young.add(day, kind, -Math.min(removed, young.get(day, kind)));
      }
    }
  }

  /**
   * The quota of each cohort.
   *
   * @param last the last day that is over. Any later stretch is today
   * @param onlyAfterChange see {@link Returners}
   */
  static List<Quota> quotas(List<Size> sizes, LocalDate last, long onlyAfterChange) {
    var quotas = new ArrayList<Quota>();
    sizes.stream()
        .collect(groupingBy(size -> size.cohort.isLinked))
        .forEach(
            (areLinked, some) -> {
              var cohorts = new Cohorts(some, areLinked, last, onlyAfterChange);
              some.forEach(size -> quotas.add(cohorts.quota(size.cohort)));
            });
    return quotas;
  }

  private Quota quota(Cohort cohort) {
    if (!cohort.isYoung) {
      var counted = countedOld.get(cohort.stretch, cohort.kind);
      return new Quota(cohort, counted, counted, counted);
    }
    var lasting = restarted.get(cohort.stretch, cohort.kind);
    return new Quota(
        cohort,
        lasting,
        lasting + countedYoung.get(cohort.stretch, cohort.kind),
        lasting + young.get(cohort.stretch, cohort.kind));
  }

  /**
   * Counts the latest stretch, and tops it up.
   *
   * @param substitutes that fill the place of a missing installation of their kind first
   * @return the substitutes that did
   */
  private static Map<Long, Long> topUp(
      Stretches all, LocalDate latest, Stretches counted, Map<Long, Long> substitutes) {
    all.on(latest).forEach((kind, number) -> counted.add(latest, kind, number));
    var busiest = all.busiestUntil(latest);
    var deficit = sum(all.on(busiest)) - sum(all.on(latest));
    var missing = new TreeMap<Long, Long>();
    all.on(busiest)
        .forEach((kind, number) -> missing.put(kind, Math.max(0, number - all.get(latest, kind))));
    var present = new TreeMap<Long, Long>();
    missing.forEach(
        (kind, number) -> present.put(kind, Math.min(number, substitutes.getOrDefault(kind, 0L))));
    var substituted = apportion(present, deficit);
    substituted.forEach((kind, number) -> missing.merge(kind, -number, Long::sum));
    apportion(missing, deficit - sum(substituted))
        .forEach((kind, number) -> counted.add(busiest, kind, number));
    return substituted;
  }

  /**
   * Takes some of each kind, in proportion, but first one of each, so that no rare kind is lost.
   */
  private static Map<Long, Long> apportion(Map<Long, Long> available, long wanted) {
    var taken = new TreeMap<Long, Long>();
    available.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .limit(wanted)
        .forEach(each -> taken.put(each.getKey(), 1L));
    var others = sum(available) - taken.size();
    var left = Math.min(wanted - taken.size(), others);
    for (var each : taken.entrySet()) {
      var more = available.getOrDefault(each.getKey(), 1L) - 1;
      var part = more == 0 ? 0 : left * more / others;
      each.setValue(1 + part);
      left -= part;
      others -= more;
    }
    return taken;
  }

  /**
   * Today lacks all whose report is not due yet, so it replaces nobody. It adds those that are more
   * than the counted ones of their kind, with whom they may be identical.
   */
  private void addToday(LocalDate last, boolean areLinked) {
    var today =
        Stream.of(old, young)
            .flatMap(each -> each.kinds.tailMap(last, false).keySet().stream())
            .findAny()
            .orElse(last);
    if (today.equals(last)) {
      return;
    }
    var idsTell = areLinked && DaySpan.ofIds(today).contains(last);
    var kinds = new TreeSet<>(old.on(today).keySet());
    kinds.addAll(young.on(today).keySet());
    for (long kind : kinds) {
      var known =
          countedYoung.ofKind(kind)
              + (idsTell ? 0 : countedOld.ofKind(kind) + restarted.ofKind(kind));
      var more = Math.max(0, old.get(today, kind) + young.get(today, kind) - known);
      var moreYoung = Math.min(more, young.get(today, kind));
      countedYoung.add(today, kind, moreYoung);
      countedOld.add(today, kind, more - moreYoung);
    }
  }

  private static long sum(Map<Long, Long> kinds) {
    return kinds.values().stream().mapToLong(Long::longValue).sum();
  }
}
