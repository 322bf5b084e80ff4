package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Days;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Estimates how many installations reported on a day without lasting ids, from the ages of their
 * processes. An agent reports an hour after its start and then every 24 hours, so a process sends
 * one message in its first day, one in its second, and so on. For a day d, let F, S and T count
 * these first, second and third reports, and A all of them.
 *
 * <p>A server that restarts sends two messages on that day if its old process has reported before
 * the restart, and its new one reports before midnight. Both have to fall into the day's first 23
 * hours, which has the probability q = (23/24)^2, and they come in that order half of the time. Two
 * kinds of servers do so:
 *
 * <ul>
 *   <li>Those that restart about daily. Each of their processes that reaches a second report has a
 *       successor on that day and no third report, so these are D = S(d) - T(d + 1).
 *   <li>Those whose new process lasts. They reach a third report, so they are L = T(d + 2).
 * </ul>
 *
 * <p>So q(D + L/2) servers are in A twice. A test run is in neither D nor L, however many there
 * are. The servers in use are the A - F that had been up for a day, and the restarted ones without
 * an older message on that day. The latter are the part 1 - q/2 of all that restart, who are L and
 * about D / (q/2).
 *
 * <p>That estimate misses servers that are deployed on each weekday, since their processes never
 * reach a second report. They show on weekends, as processes that outlive their first day but not
 * their fourth. So a day has at least the processes that last longer, and as many others as the
 * weekends around it had.
 */
final class NamelessNodes {

  /** For each day, the reports by age, in the least and in the most that their shares can be. */
  private static final String DAYS =
      """
    SELECT day,
        sum(low), sum(if(age = 0, low, 0)), sum(if(age = 1, low, 0)), sum(if(age = 2, low, 0)),
        sum(if(age = 3, low, 0)), sum(if(age = 4, low, 0)),
        sum(high), sum(if(age = 0, high, 0)), sum(if(age = 1, high, 0)), sum(if(age = 2, high, 0)),
        sum(if(age = 3, high, 0)), sum(if(age = 4, high, 0))
      FROM (
      SELECT day, uptime // 86400 AS age, sum(_weight) AS low, sum(_max_weight) AS high
      FROM messages GROUP BY 1, 2)
    GROUP BY 1
    """;

  /** The probability q. */
  private static final double IN_TIME = Math.pow(23.0 / 24, 2);

  /** Parts of installations do not add up exactly. */
  private static final double NONE = 1e-6;

  private static final int WEEK = 7;

  /**
   * The age in days that a process started on Friday does not reach if it is replaced on Monday.
   */
  private static final int LONG_RUNNING = 4;

  /** The reports of all processes, and of those in each of their first five days. */
  private record Ages(
      double all, double first, double second, double third, double fourth, double fifth) {

    static final Ages NOBODY = new Ages(0, 0, 0, 0, 0, 0);

    Ages plus(Ages other) {
      return new Ages(
          all + other.all,
          first + other.first,
          second + other.second,
          third + other.third,
          fourth + other.fourth,
          fifth + other.fifth);
    }

    /** Returns the reports of the processes that had been up for so many whole days. */
    double aged(int days) {
      return List.of(first, second, third, fourth, fifth).get(days);
    }
  }

  private record AgesOfDay(LocalDate day, Ages least, Ages most) implements Days.Daily {}

  private final Map<LocalDate, Ages> days = new HashMap<>();
  private final Ages total;

  /** The same nodes, with the least and with the most that each can be of an installation. */
  record Bounds(NamelessNodes fewest, NamelessNodes most) {}

  /** Reads the messages once for both. */
  static Bounds read(Messages messages) throws SQLException {
    var rows = messages.dailyUnlinked(AgesOfDay.class, messages.span(), DAYS);
    return new Bounds(
        new NamelessNodes(rows, AgesOfDay::least), new NamelessNodes(rows, AgesOfDay::most));
  }

  private NamelessNodes(List<AgesOfDay> rows, Function<AgesOfDay, Ages> bound) {
    rows.forEach(row -> days.put(row.day(), bound.apply(row)));
    this.total = days.values().stream().reduce(Ages.NOBODY, Ages::plus);
  }

  /** How many reported on a day. If nobody has ever been up for a day, nobody is a test. */
  double on(LocalDate day, Population population) {
    var ages = days.get(day);
    if (ages == null || days.size() == 1 || total.first() >= total.all() - NONE) {
      return on(day);
    }
    var atLeast = Math.min(ages.all(), longRunning(day) + deployedOnWeekdays(day));
    return Math.max(
        atLeast,
        population == Population.EVERYBODY ? on(day) : Math.min(on(day), inUse(day, ages)));
  }

  /**
   * Returns the servers whose process runs for longer than a weekend. Those that started on this
   * day show on the next, and the week before stands in if that day is missing.
   */
  private double longRunning(LocalDate day) {
    var known = days.containsKey(day.plusDays(1)) ? day : day.minusDays(WEEK);
    var started =
        days.containsKey(known) && days.containsKey(known.plusDays(1))
            ? oldAndLongRunning(known.plusDays(1)) - oldAndLongRunning(known)
            : 0;
    return oldAndLongRunning(day) + Math.max(0, started);
  }

  /** A process whose end is not known yet is taken to end like those of a week before. */
  private double oldAndLongRunning(LocalDate day) {
    var ages = days.getOrDefault(day, Ages.NOBODY);
    var count = atLeastOn(day);
    for (var age = 1; age < LONG_RUNNING; age++) {
      var weekBefore = endingEarly(day.minusDays(WEEK), age).orElse(ages.aged(age));
      count -= endingEarly(day, age).orElse(Math.min(ages.aged(age), weekBefore));
    }
    return count;
  }

  /**
   * Returns how many processes of one age on a day ended before they were long-running; empty if
   * the days that would tell are missing.
   */
  private OptionalDouble endingEarly(LocalDate day, int age) {
    var ages = days.get(day);
    for (var later = LONG_RUNNING; ages != null && later >= LONG_RUNNING - 1; later--) {
      var survivors = days.get(day.plusDays(later - age));
      if (survivors != null) {
        return OptionalDouble.of(Math.max(0, ages.aged(age) - survivors.aged(later)));
      }
    }
    return OptionalDouble.empty();
  }

  /**
   * Returns the servers that are redeployed except on weekends. Two weeks must both have shown
   * them, if two are stored, so that a trial of a few days does not turn a week of tests into
   * servers.
   */
  private double deployedOnWeekdays(LocalDate day) {
    var next = DaySpan.until(day.plusDays(WEEK - 1L), WEEK);
    var hasNextWeek = days.containsKey(next.to().plusDays(LONG_RUNNING - 1L));
    var other = hasNextWeek ? next : DaySpan.until(day.minusDays(WEEK), WEEK);
    var weeks = List.of(DaySpan.until(day, WEEK), other);
    var whole = weeks.stream().filter(week -> days.containsKey(week.from()));
    return whole
        .mapToDouble(this::mostEndingEarly)
        .min()
        .orElseGet(() -> mostEndingEarly(new DaySpan(day.minusDays(WEEK), next.to())));
  }

  private double mostEndingEarly(DaySpan span) {
    return span.dates().stream()
        .mapToDouble(
            day ->
                IntStream.range(1, LONG_RUNNING)
                    .mapToDouble(age -> endingEarly(day, age).orElse(0))
                    .sum())
        .max()
        .orElse(0);
  }

  /** The servers in use. Where the following days are missing, those before stand in for them. */
  private double inUse(LocalDate day, Ages ages) {
    var next = days.get(day.plusDays(1));
    var before = days.getOrDefault(day.minusDays(1), Ages.NOBODY);
    var daily = next == null ? before.second() - ages.third() : ages.second() - next.third();
    var lasting =
        days.getOrDefault(day.plusDays(2), days.getOrDefault(day.plusDays(2L - WEEK), ages))
            .third();
    var twice = IN_TIME / 2;
    var inUse = ages.all() - ages.first() + (Math.max(0, daily) / twice + lasting) * (1 - twice);
    return next == null ? inUse : Math.max(inUse, next.second());
  }

  private double on(LocalDate day) {
    var ages = days.get(day);
    if (ages == null) {
      return 0;
    }
    return days.size() == 1 ? ages.all() : ages.all() - twice(day, ages);
  }

  /**
   * The servers that reported twice. Where the following days are missing, the mean of all days
   * stands in for them.
   */
  private double twice(LocalDate day, Ages ages) {
    var daily = ages.second() - third(day.plusDays(1), ages.second(), total.second());
    var lasting = third(day.plusDays(2), ages.first(), total.first());
    return IN_TIME * Math.min(ages.first(), Math.max(0, daily) + lasting / 2);
  }

  /** How many of some processes reached their third day, which is this one. */
  private double third(LocalDate day, double processes, double onAllDays) {
    var ages = days.get(day);
    return ages == null ? processes * share(total.third(), onAllDays) : ages.third();
  }

  private static double share(double part, double all) {
    return all == 0 ? 0 : Math.min(1, part / all);
  }

  /** Those that had been up for a day. Any number of younger processes may have been one server. */
  double atLeastOn(LocalDate day) {
    var ages = days.getOrDefault(day, Ages.NOBODY);
    return ages.all() - ages.first();
  }

  /**
   * The most that there can be: each start is a new installation, and so is each process that a day
   * has more than the day before explains, as after an outage.
   */
  double atMostIn(DaySpan span) {
    var all = 0.0;
    var before = 0.0;
    for (var day : span.dates()) {
      var ages = days.get(day);
      if (ages != null) {
        all += ages.first() + Math.max(0, atLeastOn(day) - before);
        before = ages.all();
      }
    }
    return all;
  }
}
