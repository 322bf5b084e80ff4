package dev.usagetelemetry.collector.figures.days;

import static java.util.stream.Collectors.toSet;

import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Says which of a product's days are whole, which means neither unreadable nor thin. A day is
 * <em>thin</em> if fewer than half of the usual nodes reported, as during an outage, and chance
 * does not explain that. A day without any message is thin too, even for a few nodes if these have
 * reported steadily. Where the nodes must not be shown, installations are counted instead.
 */
public final class WholeDays {

  /** The number of earlier days that say how many nodes usually report. */
  private static final int USUAL_DAYS = 28;

  /** A loss that has lasted for this many weeks was no outage, but the fleet's new size. */
  private static final int WEEKS_OF_LASTING_LOSS = 3;

  private static final Set<DayOfWeek> WEEKEND = Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);

  /** The share of its nodes that a fleet is expected to keep on its first weekend. */
  private static final double QUIET_WEEKEND = 0.2;

  /** After this many steady reports, chance no longer explains a day without any. */
  private static final int STEADY_REPORTS = 10;

  private final Messages messages;
  private final NavigableMap<LocalDate, Headcount> nodes;
  private final Threshold threshold;
  private final Set<LocalDate> thin;

  public WholeDays(Messages messages, DailyNodes daily, Threshold threshold) {
    this.messages = messages;
    this.nodes = daily.all();
    this.threshold = threshold;
    this.thin =
        new DaySpan(
                messages.span().from(),
                Collections.max(List.of(messages.shown().to(), messages.present())))
            .dates().stream()
                .filter(day -> !messages.isUnreadable(day))
                .filter(day -> isFarBelowUsual(day, List.of(day)) || isUnusuallyEmpty(day))
                .filter(day -> !isLastingLoss(day))
                .collect(toSet());
  }

  public boolean isWhole(LocalDate day) {
    return !thin.contains(day) && !messages.isUnreadable(day);
  }

  /** Returns the thin days of a span that are over, including those without any message. */
  public List<LocalDate> thin(DaySpan days) {
    return days.dates().stream()
        .filter(day -> thin.contains(day) && !day.isAfter(messages.present()))
        .toList();
  }

  /**
   * Returns the thin days of a span whose messages are surely missing. That excludes the first
   * weekend of a product that has never reported on one, since its servers may all be off then.
   */
  public List<LocalDate> lacking(DaySpan days) {
    var mayBeOff = nodes.keySet().stream().noneMatch(WholeDays::isWeekend);
    return thin(days).stream().filter(day -> !(mayBeOff && isWeekend(day))).toList();
  }

  /** Returns whether any node usually reports on the weekday of this day. */
  public boolean expectsMessages(LocalDate day) {
    return usual(day, Headcount::count) > 0;
  }

  /**
   * Returns a view of the messages in which thin days at the end remove nobody, or nothing if the
   * last days are whole. If the last week has too few messages even for one whole day, the view
   * also keeps the last week before these messages.
   */
  public Optional<Messages> bridged() throws SQLException {
    var end = messages.end();
    var lately = messages.lastDays(Messages.ACTIVE_DAYS).dates();
    var usualDay =
        Collections.max(
            DaySpan.until(end, Messages.ACTIVE_DAYS).dates(),
            Comparator.comparingLong(day -> usual(day, unit(day))));
    if (isFarBelowUsual(usualDay, lately)) {
      end = lastUntil(end, day -> !isFarBelowUsual(usualDay, List.of(day)));
    }
    var lastWhole = lastUntil(end, this::isWhole);
    return lastWhole.equals(messages.span().to()) && end.equals(messages.end())
        ? Optional.empty()
        : Optional.of(messages.endingOn(end, lastWhole));
  }

  private LocalDate lastUntil(LocalDate end, Predicate<LocalDate> isWanted) {
    return nodes.headMap(end, true).descendingKeySet().stream()
        .filter(isWanted)
        .findFirst()
        .orElse(end);
  }

  private boolean isUnusuallyEmpty(LocalDate day) {
    if (nodes.containsKey(day) || !expectsMessages(day)) {
      return false;
    }
    var earlier = before(day);
    var weekends = earlier.stream().filter(WholeDays::isWeekend).toList();
    var isOffOnWeekends =
        2 * weekends.stream().filter(nodes::containsKey).count() <= weekends.size();
    if (isWeekend(day) && isOffOnWeekends) {
      return messages.isDeleted(day);
    }
    // Looking back for two weeks finds the steady week before an outage that comes and goes.
    var reported =
        earlier.stream()
            .limit(2L * Messages.ACTIVE_DAYS)
            .map(each -> nodes.containsKey(each) || isWeekend(each))
            .toList();
    var steadyWeek = Collections.nCopies(Math.min(Messages.ACTIVE_DAYS, reported.size()), true);
    return messages.isDeleted(day)
        || (LongStream.of(sorted(earlier, Headcount::count)).sum() >= STEADY_REPORTS
            && Collections.indexOfSubList(reported, steadyWeek) >= 0);
  }

  private static boolean isWeekend(LocalDate day) {
    return WEEKEND.contains(day.getDayOfWeek());
  }

  private boolean isLastingLoss(LocalDate day) {
    var later =
        Stream.iterate(day.plusWeeks(1), messages.span()::contains, each -> each.plusWeeks(1))
            .toList();
    return nodes.containsKey(day)
        && later.size() >= WEEKS_OF_LASTING_LOSS
        && later.stream().allMatch(each -> isFarBelowUsual(day, List.of(each)));
  }

  /**
   * Returns whether some days together have less than half of what is usual on one day, and lack
   * more than three standard deviations.
   */
  private boolean isFarBelowUsual(LocalDate day, List<LocalDate> some) {
    var unit = unit(day);
    var usual = usual(day, unit);
    var count = LongStream.of(sorted(some, unit)).sum();
    return 2 * count < usual && usual - count > 3 * Math.sqrt((double) usual);
  }

  private ToLongFunction<Headcount> unit(LocalDate day) {
    return Stream.concat(Stream.of(day), before(day).stream())
            .anyMatch(each -> threshold.on(each).hidesNodes())
        ? Headcount::atLeast
        : Headcount::count;
  }

  /**
   * Returns the median of the four weeks before a day. It takes the same weekday if it can, since
   * many fleets are smaller on weekends.
   */
  private long usual(LocalDate day, ToLongFunction<Headcount> unit) {
    var days = before(day);
    var all = sorted(days.stream().filter(nodes::containsKey).toList(), unit);
    var alike =
        sorted(
            days.stream().filter(each -> each.getDayOfWeek() == day.getDayOfWeek()).toList(), unit);
    if (all.length == 0) {
      return 0;
    } else if (alike.length > 0) {
      // In a short history, the median may be a single day with a burst of tests.
      return Math.min(alike[alike.length / 2], all[Math.max(0, all.length - 2)]);
    }
    return (long) Math.ceil(all[all.length / 2] * (isWeekend(day) ? QUIET_WEEKEND : 1));
  }

  /**
   * Returns four weeks of days, until the last one with messages before a day. Unreadable days, and
   * a pause of a week or more, say nothing about what is usual.
   */
  private List<LocalDate> before(LocalDate day) {
    return Stream.iterate(
            nodes.lowerKey(day),
            each -> each != null && !each.isBefore(nodes.firstKey()),
            each -> each.minusDays(1))
        .filter(each ->
            !nodes.floorKey(each).plusWeeks(1).isBefore(nodes.ceilingKey(each))
                && !messages.isUnreadable(each))
        .limit(USUAL_DAYS)
        .toList();
  }

  private long[] sorted(List<LocalDate> days, ToLongFunction<Headcount> unit) {
    return days.stream()
        .map(day -> nodes.getOrDefault(day, Headcount.NONE))
        .mapToLong(unit)
        .sorted()
        .toArray();
  }
}
