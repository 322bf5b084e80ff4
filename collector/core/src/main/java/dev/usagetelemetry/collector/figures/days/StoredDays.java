package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Days;
import dev.usagetelemetry.collector.identity.TestRuns;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The stored days of a product.
 *
 * @param span the days that count: those that are over, or today if there is no other
 * @param shown the same, and today if the figures may show it
 * @param isShortLived whether a recent message is from a node that had been up for less than a day,
 *     and was seen on no other day, as SQL. It may be a test, or a server that is replaced daily
 */
public record StoredDays(Days source, DaySpan span, DaySpan shown, String isShortLived) {

  /** How far back any figure reads the messages themselves. */
  public static final int RECENT = 90;

  /** Finds the nodes that were seen again, as none without an id can be. */
  public static StoredDays of(Days source, DaySpan span, DaySpan shown, boolean hasIds)
      throws SQLException {
    if (!hasIds) {
      return new StoredDays(source, span, shown, TestRuns.IS_YOUNG);
    }
    var recent = source.during(new DaySpan(span.last(RECENT).from(), shown.to()));
    var seenAgain = recent.derive(TestRuns.seenAgain(recent)).materialized();
    return new StoredDays(
        source,
        span,
        shown,
        "(%s AND node NOT IN (FROM %s))".formatted(TestRuns.IS_YOUNG, seenAgain));
  }

  /** The last days that count, or all if there are fewer, and today if it is shown. */
  public DaySpan lately(int days) {
    return new DaySpan(span.last(days).from(), shown.to());
  }

  /** All nodes of the last day that counts. */
  public NodesOfDay lastDay() throws SQLException {
    return on(span.to());
  }

  /** All nodes of a day; there may be none. */
  public NodesOfDay on(LocalDate day) throws SQLException {
    return new NodesOfDay(day, source.during(DaySpan.day(day)));
  }

  /** The unfinished day, if it is shown after the last one that counts. */
  public Optional<LocalDate> today() {
    return Optional.of(shown.to()).filter(span.to()::isBefore);
  }

  private record NodesByDay(LocalDate day, long nodes) implements Days.Daily {}

  /** How many reported on each day that is shown; too exact to be shown itself. */
  public Map<LocalDate, Long> nodes() throws SQLException {
    return source
        .daily(NodesByDay.class, shown, "SELECT day, count(*) FROM messages GROUP BY 1")
        .stream()
        .collect(Collectors.toMap(NodesByDay::day, NodesByDay::nodes));
  }
}
