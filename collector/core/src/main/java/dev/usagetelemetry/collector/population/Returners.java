package dev.usagetelemetry.collector.population;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Bridges a change of ids. A server that restarts daily, or a laptop, is known to last only once it
 * has been seen on two days, so it looks short-lived again when it gets a new id.
 *
 * <p>The old ids tell how many such returners to expect. This class takes the same days of the week
 * before the change, and counts the known installations that would have looked short-lived if the
 * ids had changed then. On each day after the change, that many short-lived installations count as
 * lasting. Which of them really are returners is not known.
 *
 * @param byDay the returners to expect, by the days since the change
 * @param onlyAfterChange how many of them have not reported under their old ids in the last 7 days
 */
record Returners(Map<Integer, Long> byDay, long onlyAfterChange) {

  static final Returners NONE = new Returners(Map.of(), 0);

  /** After two weeks with new ids, nearly every lasting installation has been seen twice. */
  private static final int MAX_DAYS = 14;

  private static final int WEEK = 7;

  /** The installations of a period that were seen on exactly these of its last days. */
  private record Attendance(long days, long oldDays, boolean wasSeenEarlier, long installations) {}

  /** The days that {@link Attendance} has a bit for: the bridged days, and a week to spare. */
  private static final int WINDOW = MAX_DAYS + WEEK;

  private static final String SQL =
      """
      SELECT (days >> %1$s)::BIGINT, (old_days >> %1$s)::BIGINT, days <> days >> %1$s << %1$s, count(*)
      FROM installations WHERE weight > 0 GROUP BY 1, 2, 3
      """;

  /** Reads the period before the latest change of ids, unless that change is long ago. */
  static Returners of(Messages messages) throws SQLException {
    var change = DaySpan.ofIds(messages.span().to()).from();
    var bridged = new DaySpan(change, messages.span().to()).days();
    var before = DaySpan.ofIds(change.minusDays(1)).and(messages.span()).orElse(null);
    if (before == null || bridged > MAX_DAYS) {
      return NONE;
    }
    var window = before.last(WINDOW);
    var rows =
        messages.ofInstallations(
            Attendance.class, before, SQL.formatted(before.days() - window.days()));
    var stored = rows.stream().mapToLong(Attendance::days).reduce(0, (some, more) -> some | more);
    // The same weekdays are preferred. A short history or an outage may leave only the last days.
    var weeks = (bridged + WEEK - 1) / WEEK * WEEK;
    for (int ago : List.of(weeks, weeks + WEEK, bridged)) {
      var first = window.days() - ago;
      var mask = first < 0 ? 0 : ((1L << bridged) - 1) << first;
      if (first > 0 && (stored & mask) == mask) {
        var restOfWeek = ((1L << Math.max(0, WEEK - bridged)) - 1) << (first + bridged);
        return count(rows, first, mask, restOfWeek);
      }
    }
    return NONE;
  }

  private static Returners count(List<Attendance> rows, int first, long mask, long restOfWeek) {
    var byDay = new TreeMap<Integer, Long>();
    var onlyAfterChange = 0L;
    for (var row : rows) {
      var isKnown = row.wasSeenEarlier() || Long.numberOfTrailingZeros(row.days()) < first;
      if (isKnown && Long.bitCount(row.days() & mask) == 1 && (row.oldDays() & mask) == 0) {
        byDay.merge(
            Long.numberOfTrailingZeros(row.days() & mask) - first, row.installations(), Long::sum);
        onlyAfterChange += (row.days() & restOfWeek) == 0 ? row.installations() : 0;
      }
    }
    return new Returners(byDay, onlyAfterChange);
  }

  /** Returns SQL for the returners to expect on a day, which is given as its bit in a roster. */
  String onDay(String dayBit) {
    return byDay.entrySet().stream()
        .map(day -> " WHEN %s THEN %s".formatted(1L << day.getKey(), day.getValue()))
        .collect(Collectors.joining("", "CASE " + dayBit + " WHEN 0 THEN 0", " ELSE 0 END"));
  }
}
