package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.identity.NodeIdentity;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Counts the nodes that no id tells apart after a restart, as parts of installations. Only how long
 * they have been up tells something about them.
 */
final class NamelessNodes {

  /** For each day, the reports by age, in the least and in the most that their shares can be. */
  private static final String DAYS =
      """
    SELECT day,
      sum(low), sum(if(age = 0, low, 0)), sum(if(age = 1, low, 0)), sum(if(age = 2, low, 0)),
      sum(high), sum(if(age = 0, high, 0)), sum(if(age = 1, high, 0)), sum(if(age = 2, high, 0))
    FROM (SELECT day, %s AS low, %s AS high, uptime // 86400 AS age
      FROM messages WHERE NOT %s)
    GROUP BY 1
    """;

  /**
   * The first report takes an hour. So a restart after a report gives a second one on that day only
   * if both fall into its first 23 hours.
   */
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
  static Bounds read(Days days, NodeIdentity identity, DaySpan data) throws SQLException {
    var sql = DAYS.formatted(identity.share().least(), identity.share().most(), identity.isNamed());
    var rows = days.daily(AgesOfDay.class, data, sql);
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

  /**
   * Those that have been up for a day, and those that only look like tests: nodes that restart
   * daily, and the half of the lasting starts that came before the day's report. Both are measured
   * by processes that got older, so no number of tests changes them. Where the following days are
   * missing, those before stand in for them.
   */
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
   * Those that reported before and after a restart. A process that ends in its second day belongs
   * to a node that restarts daily, so it had a successor on that day. Of the starts that last, half
   * came after the day's report. Tests are in neither group. Where the following days are missing,
   * the average of all days stands in for them.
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
