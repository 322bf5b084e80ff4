package dev.usagetelemetry.collector.estimate;

import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The days on which each installation was seen while its ids stayed the same: one row each, with a
 * bit for each day. So any number of spans can be counted after reading the messages once.
 */
final class Presence {

  /**
   * {@code young} has a bit for each day on which all nodes that reported had been up for less than
   * a day. {@code older} is true if a node was up before the ids changed.
   */
  private static final String TABLE =
      """
      SELECT days, days & ~old AS young, coalesce(older, false) AS older FROM (
        SELECT bit_or(1::HUGEINT << nth) AS days,
          bit_or(CASE WHEN %5$s THEN 0::HUGEINT ELSE 1::HUGEINT << nth END) AS old,
          bool_or(uptime // 86400 > nth) AS older
        FROM (SELECT *, (day - DATE %1$s)::INTEGER AS nth FROM %7$s
          WHERE day BETWEEN DATE %1$s AND DATE %2$s AND %3$s)
        GROUP BY %4$s HAVING %6$s)
      """;

  private static final String STARTS =
      """
      SELECT count(*) FILTER (is_first), sum(bit_count(late)) - count(*) FILTER (is_first)
      FROM (SELECT late, (late & days & -days) <> 0 AS is_first
        FROM (SELECT days, young & ~%s::HUGEINT AS late FROM %s))
      """;

  private static final String SEEN = "(days & %s::HUGEINT) <> 0";

  /** The rule of {@link TestRuns}, for a whole installation. */
  private static final String TEST = "(young = days AND bit_count(days) = 1)";

  private static final String COUNT = "count(*) FILTER (%s)";

  /** How many days an installation may be silent before it counts as gone. */
  private static final int PATIENCE = 2;

  /**
   * What a span of days has shown.
   *
   * @param seen installations
   * @param started those without a node that was up before the ids changed, first seen later than
   *     on that day; 0 if the span does not begin with that day
   * @param startedAtOnce the same, first seen on that day
   * @param gone those that had left when the ids changed again; 0 if the span ends earlier
   */
  record Seen(double seen, double started, double startedAtOnce, double gone) {

    static final Seen NOTHING = new Seen(0, 0, 0, 0);
  }

  /**
   * Starts after the first day.
   *
   * @param unknown of installations with an id that was new
   * @param known of installations that had been seen before
   */
  record Starts(double unknown, double known) {

    Starts plus(Starts other) {
      return new Starts(unknown + other.unknown, known + other.known);
    }
  }

  private final Relation presence;
  private final DaySpan ids;

  /** Reads the messages of a span in which ids stay the same. */
  Presence(Relation messages, NodeIdentity identity, DaySpan ids) throws SQLException {
    this.ids = ids;
    this.presence =
        messages
            .derive(
                TABLE.formatted(
                    DuckDb.quoteLiteral(ids.from()),
                    DuckDb.quoteLiteral(ids.to()),
                    identity.isNamed(),
                    identity.installation(),
                    TestRuns.IS_YOUNG,
                    identity.isInstallation(),
                    messages))
            .materialized();
  }

  /** Counts in spans that are within this one. */
  Map<DaySpan, Seen> in(List<DaySpan> spans, Population population) throws SQLException {
    var counts = new ArrayList<String>();
    var atOnce = SEEN.formatted(DaySpan.day(ids.from()).bits(ids.from()));
    var left = "(NOT " + SEEN.formatted(lastDays().bits(ids.from())) + " OR " + TEST + ")";
    for (var span : spans) {
      var seen = SEEN.formatted(span.bits(ids.from()));
      var isFirst = span.from().equals(ids.from());
      var isLast = span.to().equals(ids.to());
      counts.add(COUNT.formatted(seen));
      counts.add(isFirst ? COUNT.formatted(seen + " AND NOT older AND NOT " + atOnce) : "0");
      counts.add(isFirst ? COUNT.formatted(atOnce + " AND NOT older") : "0");
      counts.add(isLast ? COUNT.formatted(seen + " AND " + left) : "0");
    }
    var counted = new LinkedHashMap<DaySpan, Seen>();
    if (!spans.isEmpty()) {
      var row = presence.where(condition(population)).aggregate(String.join(", ", counts));
      var numbers = row.stream().mapToDouble(Rows::real).toArray();
      var at = 0;
      for (var span : spans) {
        counted.put(span, new Seen(numbers[at++], numbers[at++], numbers[at++], numbers[at++]));
      }
    }
    return counted;
  }

  private static String condition(Population population) {
    return switch (population) {
      case EVERYBODY -> "true";
      case IN_USE -> "NOT " + TEST;
    };
  }

  private DaySpan lastDays() {
    return ids.days() <= PATIENCE ? ids : DaySpan.until(ids.to(), PATIENCE);
  }

  Starts starts(Population population) throws SQLException {
    var firstDay = DaySpan.day(ids.from()).bits(ids.from());
    var row =
        Rows.of(
                presence.connection(),
                STARTS.formatted(firstDay, presence.where(condition(population))))
            .get(0);
    return new Starts(Rows.real(row.get(0)), Rows.real(row.get(1)));
  }
}
