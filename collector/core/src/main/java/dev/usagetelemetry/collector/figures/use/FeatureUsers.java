package dev.usagetelemetry.collector.figures.use;

import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.ActiveInstallations.Among;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Headcount;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts who has used some features in some spans of recent days. An installation is a user if any
 * message of any of its nodes shows a use.
 *
 * <p>Ids link the messages of up to 90 days. Short-lived installations and unlinked nodes are of
 * one day. Of such stretches of a span, the one with the most counts, so the result is then a lower
 * bound. It is zero only if no message has a use.
 */
public final class FeatureUsers {

  private static final String KEPT =
      """
      1::HUGEINT << least(day - DATE %1$s, %2$d)::INTEGER AS day_bit, _short_lived,
      CASE WHEN %3$s THEN _installation END AS unit, %3$s AND NOT _short_lived AS lasting,
      (day - DATE '1970-01-01') // (CASE WHEN %3$s AND NOT _short_lived THEN %4$d ELSE 1 END) AS stretch,
      %5$s AS size, if(%3$s, _weight, _share) AS weight
      """;

  /**
   * Each installation gets a bit for each day, so the messages are read once for all spans.
   * Unlinked nodes that are alike share a row, or the memory would grow with each day.
   */
  private static final String SQL =
      """
      WITH units AS (
        SELECT %1$s AS place, lasting, stretch, _short_lived, bit_or(day_bit) AS seen,
          bit_or(CASE WHEN %2$s IS NOT NULL THEN day_bit END) AS told,
          bit_or(CASE WHEN %2$s THEN day_bit END) AS used,
          if(unit IS NULL, count(*), 1) AS alike,
          if(unit IS NULL, sum(size), max(size))::DOUBLE AS sizes,
          if(unit IS NULL, sum(weight), max(weight))::DOUBLE AS weights
        FROM %3$s
        GROUP BY place, lasting, stretch, _short_lived, unit, CASE WHEN unit IS NULL THEN %2$s END)
      SELECT place, span, lasting, stretch, _short_lived, sum(n), sum(s), sum(w),
        sum(n) FILTER (tells), sum(s) FILTER (tells), sum(w) FILTER (tells),
        sum(n) FILTER (uses), sum(s) FILTER (uses), sum(w) FILTER (uses)
      FROM (
        SELECT *, (told & bits) <> 0 AS tells, (used & bits) <> 0 AS uses
        FROM (SELECT * EXCLUDE (alike, sizes, weights), sum(alike) AS n, sum(sizes) AS s, sum(weights) AS w
              FROM units GROUP BY ALL),
          (VALUES %4$s) spans(span, bits)
        WHERE (seen & bits) <> 0)
      GROUP BY 1, 2, 3, 4, 5
      """;

  private record Key(int feature, int span) {}

  private record Stretch(boolean isLasting, long number) {}

  private record Found(Key key, Stretch stretch, boolean isShortLived, Users users) {}

  private final Map<Key, List<Found>> found = new HashMap<>();
  private final List<DaySpan> spans;
  private final ActiveInstallations active;

  /**
   * Reads the messages.
   *
   * @param features whether a message shows a use, as SQL; NULL if it cannot tell
   * @param spans within {@link Messages#RECENT} days and today
   */
  public FeatureUsers(
      Messages messages, ActiveInstallations active, List<String> features, List<DaySpan> spans)
      throws SQLException {
    this.spans = spans.stream().distinct().toList();
    this.active = active;
    var last = messages.shown().to();
    var read =
        new DaySpan(spans.stream().map(DaySpan::from).min(LocalDate::compareTo).orElse(last), last);
    var isNodes = active.among() == Among.NODES;
    var kept =
        KEPT.formatted(
            DuckDb.quoteLiteral(read.from()),
            Messages.RECENT,
            isNodes ? "false" : "_linked",
            DaySpan.DAYS_OF_IDS,
            isNodes ? "1" : "_max_weight");
    var values = new ArrayList<String>();
    for (var span : this.spans) {
      values.add("(%s, %s::HUGEINT)".formatted(values.size(), span.bits(read.from())));
    }
    // No installation outlives its ids, so only those of one period have to be in memory.
    for (var ids : read.byIds()) {
      for (var batch : FieldRows.ofExpressions(messages.during(ids), kept, features)) {
        var sql = SQL.formatted(FieldRows.PLACE, FieldRows.VALUE, batch, String.join(", ", values));
        for (var row : Records.of(Found.class, batch.derive(sql))) {
          found.computeIfAbsent(row.key(), none -> new ArrayList<>()).add(row);
        }
      }
    }
  }

  /** The users of the feature at a place, in one of the spans. */
  public Users of(int feature, DaySpan span) {
    var users = busiest(rows(feature, span).stream());
    var total =
        active.among() == Among.NODES ? (double) active.all().nodes() : active.all().atMost();
    return span.equals(active.week()) ? users.within(total) : users;
  }

  /** The short-lived ones of them. */
  public Headcount shortLived(int feature, DaySpan span) {
    return busiest(rows(feature, span).stream().filter(Found::isShortLived)).using();
  }

  private static Users busiest(Stream<Found> rows) {
    var largest = new HashMap<Boolean, Users>();
    rows.collect(toMap(Found::stretch, Found::users, Users::plus))
        .forEach((stretch, users) -> largest.merge(stretch.isLasting(), users, Users::max));
    return largest.values().stream().reduce(Users.NONE, Users::plus);
  }

  /** Whether there are users in stretches that nothing links, who may or may not be the same. */
  public boolean isLowerBound(int feature, DaySpan span) {
    var stretches =
        rows(feature, span).stream()
            .filter(row -> row.users().using().count() > 0)
            .map(Found::stretch)
            .distinct()
            .toList();
    return stretches.size() > stretches.stream().map(Stretch::isLasting).distinct().count();
  }

  /** Whether any installation, or any unlinked node, has never reported the feature's field. */
  boolean hasSilent(int feature, DaySpan span) {
    return rows(feature, span).stream()
        .anyMatch(row -> row.users().reporting().seen() < row.users().all().seen());
  }

  private List<Found> rows(int feature, DaySpan span) {
    return found.getOrDefault(new Key(feature, spans.indexOf(span)), List.of());
  }
}
