package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.population.FeatureUsers.Found;
import dev.usagetelemetry.collector.population.FeatureUsers.Interval;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Combines the rows that {@link FeatureUsers} has read for one feature and span, so that no user
 * counts twice.
 */
sealed interface UserCount {

  Users of(Stream<Found> rows, boolean isActiveWeek);

  /** Returns whether the rows have users that may or may not be those that were counted. */
  boolean isLowerBound(List<Found> rows);

  /** With stored keys, the users of a span count as their {@link FullestDay}. */
  record ByFullestDay() implements UserCount {

    @Override
    public Users of(Stream<Found> rows, boolean isActiveWeek) {
      var byDay =
          rows.filter(row -> row.day() != null)
              .collect(toMap(Found::day, Found::users, Users::plus));
      return byDay.values().stream().reduce(Users.NONE, Users::max);
    }

    @Override
    public boolean isLowerBound(List<Found> rows) {
      var whole = rows.stream().filter(row -> row.day() == null);
      return whole.mapToLong(row -> row.users().users().seen()).sum()
          > of(rows.stream(), false).users().seen();
    }
  }

  /**
   * A product's own ids link its messages for up to 90 days. So the busiest period of ids counts,
   * plus the busiest day of the nodes that no id identifies across days.
   */
  record ByIds() implements UserCount {

    @Override
    public Users of(Stream<Found> rows, boolean isActiveWeek) {
      var all = rows.filter(row -> !isActiveWeek || row.isCounted()).toList();
      var unlinked = all.stream().filter(row -> !row.interval().isLinked()).toList();
      return all.stream()
          .filter(row -> row.interval().isLinked())
          .collect(groupingBy(row -> row.interval().period()))
          .values()
          .stream()
          .map(period ->
              isActiveWeek
                  ? period.stream().map(Found::users).reduce(Users.NONE, Users::plus)
                  : busiest(period))
          .reduce(Users.NONE, Users::max)
          .plus(busiest(unlinked));
    }

    /** Adds the long-lived installations with ids to the busiest day of all others. */
    static Users busiest(List<Found> rows) {
      var largest = new HashMap<Boolean, Users>();
      rows.stream()
          .collect(toMap(Found::interval, Found::users, Users::plus))
          .forEach((interval, users) -> largest.merge(interval.isLasting(), users, Users::max));
      return largest.values().stream().reduce(Users.NONE, Users::plus);
    }

    @Override
    public boolean isLowerBound(List<Found> rows) {
      var intervals = rows.stream().filter(Found::hasUsers).map(Found::interval).toList();
      var periods = intervals.stream().filter(Interval::isLinked).map(Interval::period);
      var days = intervals.stream().filter(interval -> !interval.isLasting()).map(Interval::number);
      return periods.distinct().count() > 1 || days.distinct().count() > 1;
    }
  }
}
