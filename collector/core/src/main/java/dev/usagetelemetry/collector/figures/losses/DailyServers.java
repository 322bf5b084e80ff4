package dev.usagetelemetry.collector.figures.losses;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.duckdb.SqlTemplate;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the nodes of two days so that they can be compared. A restarted server counts once, and
 * short-lived installations count only on request.
 *
 * <p>A node whose id was seen on several days is counted exactly. Any other process in its first
 * day may be a test, a replacement, or a server that has restarted before or after its report. The
 * earlier day is settled by the day after it, whose old processes were all running already. The
 * later day has no such successor yet, so its first-day processes count as restarted servers as far
 * as they exceed the usual ones.
 */
final class DailyServers {

  /**
   * The id of a short-lived node tells nothing: it may be a test, a server that replaces another,
   * or a restarted server on the day on which all ids change.
   */
  private static final SqlTemplate BY_VERSION =
      new SqlTemplate(
          """
          SELECT day, version,
            count(*) FILTER (is_known),
            count(*) FILTER (NOT is_known AND age = 0),
            count(*) FILTER (NOT is_known AND age = 1),
            count(*) FILTER (NOT is_known AND age IS DISTINCT FROM 0)
          FROM (
            SELECT day, version, _short_lived, uptime // 86400 AS age,
              _linked AND (NOT _short_lived OR (${withTests} AND day <> DATE '${firstDayOfIds}')) AS is_known
            FROM ${messages})
          GROUP BY 1, 2
          """);

  /**
   * The reports of one day.
   *
   * @param withIds the nodes that ids identify
   * @param first the other processes in their first day
   * @param second the other processes in their second day
   * @param old the other processes past their first day
   */
  private record Reports(long withIds, long first, long second, long old) {
    static final Reports NONE = new Reports(0, 0, 0, 0);

    Reports plus(Reports other) {
      return new Reports(
          withIds + other.withIds, first + other.first, second + other.second, old + other.old);
    }
  }

  private record OfVersion(LocalDate day, @Nullable String version, Reports reports) {}

  private final DaySpan span;
  private final boolean withTests;
  private final List<OfVersion> rows;

  /** Reads the messages of a span, whose first and last day are to be compared. */
  DailyServers(Messages messages, DaySpan span, boolean withTests) throws SQLException {
    this.span = span;
    this.withTests = withTests;
    var view = messages.during(span);
    var query =
        BY_VERSION
            .with("withTests", withTests)
            .with("firstDayOfIds", DaySpan.ofIds(span.to()).from())
            .with("messages", view);
    this.rows = Records.of(OfVersion.class, view.derive(query.sql()));
  }

  /** Compares all nodes, and then those of each version, under the name that it is given. */
  List<Finding> comparisons(String product, UnaryOperator<String> naming) {
    var all = new ArrayList<>(List.of(compare(product, null, rows)));
    rows.stream()
        .filter(row -> row.version != null)
        .collect(
            groupingBy(
                row -> naming.apply(requireNonNull(row.version)),
                TreeMap::new,
                Collectors.toList()))
        .forEach((version, own) -> all.add(compare(product, version, own)));
    return all;
  }

  private Finding compare(String product, @Nullable String version, List<OfVersion> some) {
    var byDay = some.stream().collect(toMap(OfVersion::day, OfVersion::reports, Reports::plus));
    Function<LocalDate, Reports> on = day -> byDay.getOrDefault(day, Reports.NONE);
    // The reports of tests, and second reports of restarted servers, from the earlier day on.
    var surplus =
        span.dates().stream()
            .filter(span.to()::isAfter)
            .limit(Messages.ACTIVE_DAYS)
            .mapToLong(day -> surplus(on.apply(day), on.apply(day.plusDays(1))))
            .toArray();
    var median = LongStream.of(surplus).sorted().toArray()[surplus.length / 2];
    var before = on.apply(span.from());
    var now = on.apply(span.to());
    var restarted = Math.max(0, now.first - Math.min(surplus[0], median));
    return new Finding.Comparison(
        product,
        version,
        span.from(),
        span.to(),
        before.withIds + before.old + before.first - surplus[0],
        now.withIds + now.old + restarted);
  }

  /** Returns how many of a day's reports without ids add no server. */
  private long surplus(Reports day, Reports next) {
    var tests = withTests ? Math.max(0, day.first - next.second) : 0;
    return Math.max(0, day.first + day.old - Math.max(day.old, next.old) - tests);
  }
}
