package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Counts who has used some features in some spans of recent days. Ids link the messages of up to 90
 * days, and without an id nothing links two days. Of such parts of a span, the one with the most
 * counts, so the result is then a lower bound. It is zero only if no message has a use.
 */
public final class FeatureUsers {

  /** In seconds: nearly a day. */
  private static final int LONG_ENOUGH = 20 * 3_600;

  /** A part is the days with the same ids, or one day of the nodes without an id. */
  private static final String KEPT =
      """
      node, coalesce("countedFor", 0) AS seconds, 1::HUGEINT << least(day - DATE %1$s, %7$d)::INTEGER AS day_bit,
      %2$s AS named, (day - DATE '1970-01-01') // (CASE WHEN %2$s THEN %3$d ELSE 1 END) AS part,
      CASE WHEN %2$s THEN %4$s END AS unit, %5$s AS share, %6$s AS brief
      """;

  /**
   * Each unit gets a bit for each day, so the messages are read once for all spans. A message
   * without an id is a unit by itself. Those that are alike share a row, or the memory would grow
   * with each day.
   */
  private static final String SQL =
      """
      WITH units AS (
        SELECT %1$s AS place, named, part, bool_and(brief) AS is_brief, bit_or(day_bit) AS seen,
          bit_or(CASE WHEN %2$s IS NOT NULL THEN day_bit END) AS told,
          bit_or(CASE WHEN %2$s THEN day_bit END) AS used,
          if(named, 1, count(*)) AS alike,
          sum(CASE WHEN %2$s IS NOT NULL THEN seconds END) >= %4$d * alike AS watched,
          if(named, %5$s::INTEGER, sum(share))::DOUBLE AS weight
        FROM %3$s GROUP BY place, named, part, unit,
          if(named, NULL, brief), if(named, NULL, %2$s), if(named, NULL, seconds >= %4$d))
      SELECT place, span, named, part, is_brief, sum(n) FILTER (uses), sum(n) FILTER (tells),
        sum(w), sum(w) FILTER (tells), sum(w) FILTER (uses),
        sum(w) FILTER (watched), sum(w) FILTER (uses AND watched)
      FROM (
        SELECT *, (told & bits) <> 0 AS tells, (used & bits) <> 0 AS uses
        FROM (SELECT * EXCLUDE (alike, weight), sum(alike) AS n, sum(weight) AS w FROM units GROUP BY ALL),
          (VALUES %6$s) spans(span, bits)
        WHERE (seen & bits) <> 0)
      GROUP BY 1, 2, 3, 4, 5
      """;

  /** What is counted. */
  public enum Among {
    INSTALLATIONS,
    NODES;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whose messages are counted. */
  public enum Whom {
    EVERYBODY,
    SHORT_LIVED,
    /** All others. Those that have counted only for some hours are taken to be like the rest. */
    LASTING
  }

  private record Key(int feature, int span) {}

  private record Part(boolean isNamed, long number) {}

  private record Found(
      Key key, Part part, boolean isShortLived, Users users, double watched, double watchedUsers) {

    /** Only a majority may stand for the rest. */
    Users extrapolated() {
      return watched == 0 || 2 * watched < users.reporting()
          ? users
          : users.atLeast(users.reporting() * watchedUsers / watched);
    }
  }

  private final Map<Key, List<Found>> found = new HashMap<>();
  private final List<DaySpan> spans;

  /**
   * Reads the messages.
   *
   * @param features whether a message shows a use, as SQL; NULL if it cannot tell
   * @param spans within {@link StoredDays#RECENT} days and today
   */
  public FeatureUsers(
      StoredDays days,
      NodeIdentity identity,
      Among among,
      List<String> features,
      List<DaySpan> spans)
      throws SQLException {
    this.spans = spans.stream().distinct().toList();
    var last = days.shown().to();
    var read =
        new DaySpan(spans.stream().map(DaySpan::from).min(LocalDate::compareTo).orElse(last), last);
    var isNodes = among == Among.NODES;
    var kept =
        KEPT.formatted(
            DuckDb.quoteLiteral(read.from()),
            isNodes ? "false" : identity.isNamed(),
            DaySpan.DAYS_OF_IDS,
            identity.installation(),
            isNodes ? "1" : identity.share().most(),
            days.isShortLived(),
            StoredDays.RECENT);
    var values = new ArrayList<String>();
    for (var span : this.spans) {
      values.add("(%s, %s::HUGEINT)".formatted(values.size(), bits(span, read.from())));
    }
    // No unit outlives its ids, so only those of one period have to be in memory.
    for (var ids : read.byIds()) {
      for (var batch : FieldRows.ofExpressions(days.source().during(ids), kept, features)) {
        var sql =
            SQL.formatted(
                FieldRows.PLACE,
                FieldRows.VALUE,
                batch,
                LONG_ENOUGH,
                NodeIdentity.isInstallation("share"),
                String.join(", ", values));
        for (var row : Records.of(Found.class, batch.derive(sql))) {
          found.computeIfAbsent(row.key(), none -> new ArrayList<>()).add(row);
        }
      }
    }
  }

  /**
   * After a pause, today may be far from the other days, so there is one last bit for all later
   * ones.
   */
  private static BigInteger bits(DaySpan span, LocalDate first) {
    return span.and(new DaySpan(first, first.plusDays(StoredDays.RECENT)))
        .orElseThrow()
        .bits(first);
  }

  /** The users of the feature at a place, in one of the spans. */
  public Users of(int feature, DaySpan span, Whom whom) {
    var parts = new HashMap<Part, Users>();
    for (var row : rows(feature, span)) {
      if (whom == Whom.EVERYBODY || row.isShortLived() == (whom == Whom.SHORT_LIVED)) {
        parts.merge(
            row.part(), whom == Whom.LASTING ? row.extrapolated() : row.users(), Users::plus);
      }
    }
    var largest = new HashMap<Boolean, Users>();
    parts.forEach((part, users) -> largest.merge(part.isNamed(), users, Users::max));
    return largest.values().stream().reduce(Users.NONE, Users::plus);
  }

  /**
   * Whether there are users in parts of a span that nothing links, who may or may not be the same.
   */
  public boolean isLowerBound(int feature, DaySpan span) {
    var parts =
        rows(feature, span).stream()
            .filter(row -> row.users().seen() > 0)
            .map(Found::part)
            .distinct()
            .toList();
    return parts.size() > parts.stream().map(Part::isNamed).distinct().count();
  }

  private List<Found> rows(int feature, DaySpan span) {
    return found.getOrDefault(new Key(feature, spans.indexOf(span)), List.of());
  }
}
