package dev.usagetelemetry.collector.population;

import dev.usagetelemetry.collector.duckdb.SqlTemplate;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Estimates how many long-lived installations look short-lived only because all ids have changed. A
 * laptop, or a server that restarts daily, is known to be long-lived only after it has been seen on
 * two days with the same id.
 *
 * <p>The old ids show how many such returners to expect. This class takes the same weekdays before
 * the change, and counts the known installations that would have looked short-lived if the ids had
 * changed then. On each day after the change, that many short-lived installations count as
 * long-lived. Which ones really are returners is not known.
 *
 * @param byDay the number of returners to expect, by the number of days since the change
 * @param onlyAfterChange how many returners have not reported with their old ids in the last 7 days
 * @param hadDailyStarts whether any old id has reported on three days, and was never up for a day
 */
record Returners(Map<Integer, Long> byDay, long onlyAfterChange, boolean hadDailyStarts) {

  static final Returners NONE = new Returners(Map.of(), 0, false);

  /**
   * The correction for changed ids ends after this many days, when nearly every long-lived
   * installation has been seen twice with its new ids.
   */
  private static final int MAX_DAYS = 14;

  private static final int WEEK = 7;

  /**
   * The number of installations that reported on the same days. The mask {@code days} has a bit for
   * each day with a report, and {@code oldDays} for each day with a report from a node that had
   * been up for at least a day.
   */
  private record Attendance(long days, long oldDays, boolean wasSeenEarlier, long installations) {}

  /**
   * The number of days before a change of ids whose reports are examined: two weeks, and one more
   * in case days are missing.
   */
  private static final int WINDOW = MAX_DAYS + WEEK;

  /**
   * Groups installations by the days on which they reported in the last three weeks before all ids
   * changed. Each row is an {@link Attendance}.
   */
  private static final SqlTemplate ATTENDANCE =
      new SqlTemplate(
          """
          SELECT (days >> ${skippedDays})::BIGINT, (old_days >> ${skippedDays})::BIGINT,
            days <> days >> ${skippedDays} << ${skippedDays} AS was_seen_earlier, count(*)
          FROM installations WHERE weight > 0 GROUP BY 1, 2, 3
          """);

  /**
   * Estimates how many long-lived installations look short-lived because all ids have changed.
   * Returns {@link #NONE} if the change was more than two weeks ago, or if too few earlier days are
   * stored.
   */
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
            Attendance.class,
            before,
            ATTENDANCE.with("skippedDays", before.days() - window.days()).sql());
    var stored = rows.stream().mapToLong(Attendance::days).reduce(0, (some, more) -> some | more);
    // The estimate uses days before all ids changed, preferably the same weekdays as those since
    // the change. After an outage, or with a short history, it falls back to the last days before
    // the change.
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
    var hadDailyStarts =
        rows.stream().anyMatch(row -> row.oldDays() == 0 && Long.bitCount(row.days()) > 2);
    return new Returners(byDay, onlyAfterChange, hadDailyStarts);
  }

  /**
   * Returns an SQL expression for how many installations on a day look short-lived only because all
   * ids have changed.
   *
   * @param dayBit an SQL expression for that day's bit in the masks of a {@link Roster}
   */
  String onDay(String dayBit) {
    return byDay.entrySet().stream()
        .map(day -> " WHEN %s THEN %s".formatted(1L << day.getKey(), day.getValue()))
        .collect(Collectors.joining("", "CASE " + dayBit + " WHEN 0 THEN 0", " ELSE 0 END"));
  }
}
