package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the installations whose ids survive a restart, in spans of days within one period in which
 * ids stay the same.
 */
final class Presence {

  /**
   * Counts the installations of each span of days within one 90-day id period, and how many of them
   * started after the period began or left before it ended.
   *
   * <p>The mask {@code young} has the days on which all reporting nodes had been up for less than a
   * day, and {@code late} has those days without the period's first day. {@code older} is true if a
   * node was up before the period. If the ids changed during an outage, the first two days after it
   * count as {@code at_once}, and nobody seen in the three days before it is {@code gone}.
   */
  private static final String SQL =
      """
      WITH seen AS (
        SELECT days & %1$s::HUGEINT AS days, old_days AS old, older, short_lived, weight
        FROM installations WHERE weight > 0),
      alike AS (
        SELECT days, older, sum(weight) AS n,
          days & ~old AS young,
          young & ~1::HUGEINT AS late,
          short_lived AS test,
          min(days & -days) OVER () AS first_day,
          (days & if(first_day = 1, 1, 3 * first_day)) <> 0 AS at_once,
          ((late & days & -days) <> 0)::INTEGER AS first_starts,
          bit_count(late) AS starts,
          bit_or(days) OVER () AS all_days,
          test OR if((all_days & %2$s::HUGEINT) = %2$s::HUGEINT, (days & %2$s::HUGEINT) = 0, days <= all_days >> 3) AS gone
        FROM seen WHERE days <> 0 GROUP BY days, old, older, short_lived)
      SELECT span, test, sum(n), sum(n) FILTER (is_first AND NOT older AND NOT at_once),
        sum(n) FILTER (is_first AND NOT older AND at_once), sum(n) FILTER (is_last AND gone),
        sum(n * first_starts), sum(n * (starts - first_starts))
      FROM alike, (VALUES %3$s) spans(span, bits, is_first, is_last)
      WHERE (days & bits) <> 0 GROUP BY 1, 2
      """;

  /**
   * An installation is assumed to have shut down if it sends no report in this many days before all
   * ids change.
   */
  private static final int DAYS_UNTIL_GONE = 2;

  /**
   * The installations that were seen in a span of days.
   *
   * @param seen all that reported
   * @param started those started after the ids changed that first reported after the day of the
   *     change; 0 if the span does not begin with that day
   * @param startedAtOnce those started after the ids changed that reported on that very day
   * @param gone those that left before the ids changed again; 0 if the span ends earlier
   */
  record Seen(double seen, double started, double startedAtOnce, double gone) {

    static final Seen NOTHING = new Seen(0, 0, 0, 0);

    Seen plus(Seen other) {
      return new Seen(
          seen + other.seen,
          started + other.started,
          startedAtOnce + other.startedAtOnce,
          gone + other.gone);
    }
  }

  /**
   * The numbers of server starts after the first day of a period of ids.
   *
   * @param unknown starts of installations whose id had not been seen before
   * @param known restarts of installations that had been seen before
   */
  record Starts(double unknown, double known) {

    Starts plus(Starts other) {
      return new Starts(unknown + other.unknown, known + other.known);
    }
  }

  private record SeenInSpan(int span, boolean areShortLived, Seen seen, Starts starts) {}

  /** The spans that were counted. The first is the whole period. */
  private final List<DaySpan> spans;

  private final List<SeenInSpan> rows;

  Presence(Messages messages, DaySpan ids, List<DaySpan> parts) throws SQLException {
    this.spans = Stream.concat(Stream.of(ids), parts.stream()).distinct().toList();

    var values = new ArrayList<String>();
    for (var span : spans) {
      values.add(
          "(%s, %s::HUGEINT, %s, %s)"
              .formatted(
                  values.size(),
                  span.bits(ids.from()),
                  span.from().equals(ids.from()),
                  span.to().equals(ids.to())));
    }
    var sql =
        SQL.formatted(
            ids.bits(ids.from()),
            ids.last(DAYS_UNTIL_GONE).bits(ids.from()),
            String.join(", ", values));
    this.rows = messages.ofInstallations(SeenInSpan.class, ids, sql);
  }

  /**
   * Returns the counts of each span. A span in which no installation reported is not in the map.
   */
  Map<DaySpan, Seen> seen(Population population) {
    return of(population)
        .collect(Collectors.toMap(row -> spans.get(row.span()), SeenInSpan::seen, Seen::plus));
  }

  Starts starts(Population population) {
    return of(population)
        .filter(row -> row.span() == 0)
        .map(SeenInSpan::starts)
        .reduce(new Starts(0, 0), Starts::plus);
  }

  private Stream<SeenInSpan> of(Population population) {
    return rows.stream().filter(row -> population == Population.EVERYBODY || !row.areShortLived());
  }
}
