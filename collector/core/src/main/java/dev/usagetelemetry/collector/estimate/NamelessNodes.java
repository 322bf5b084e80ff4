package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Days;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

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
 */
final class NamelessNodes {

  /** For each day, the reports by age, in the least and in the most that their shares can be. */
  private static final String DAYS =
      """
    SELECT day,
      sum(low), sum(if(age = 0, low, 0)), sum(if(age = 1, low, 0)), sum(if(age = 2, low, 0)),
      sum(high), sum(if(age = 0, high, 0)), sum(if(age = 1, high, 0)), sum(if(age = 2, high, 0))
    FROM (
      SELECT day, uptime // 86400 AS age, sum(_weight) AS low, sum(_max_weight) AS high
      FROM messages GROUP BY 1, 2)
    GROUP BY 1
    """;

  /** The probability q. */
  private static final double IN_TIME = Math.pow(23.0 / 24, 2);

  /** Parts of installations do not add up exactly. */
  private static final double NONE = 1e-6;

  /** The reports of all processes, and of those in their first, second and third day. */
  private record Ages(double all, double first, double second, double third) {

    static final Ages NOBODY = new Ages(0, 0, 0, 0);

    Ages plus(Ages other) {
      return new Ages(
          all + other.all, first + other.first, second + other.second, third + other.third);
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
    if (ages == null
        || population == Population.EVERYBODY
        || days.size() == 1
        || total.first() >= total.all() - NONE) {
      return on(day);
    }
    return Math.min(on(day), inUse(day, ages));
  }

  /** The servers in use. Where the following days are missing, those before stand in for them. */
  private double inUse(LocalDate day, Ages ages) {
    var next = days.get(day.plusDays(1));
    var before = days.getOrDefault(day.minusDays(1), Ages.NOBODY);
    var daily = next == null ? before.second() - ages.third() : ages.second() - next.third();
    var lasting = days.getOrDefault(day.plusDays(2), ages).third();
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
