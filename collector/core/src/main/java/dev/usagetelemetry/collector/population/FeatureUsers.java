package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.identity.Links;
import dev.usagetelemetry.collector.population.ActiveInstallations.Among;
import dev.usagetelemetry.collector.store.Expressions;
import dev.usagetelemetry.collector.store.Records;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts who has used some features in some spans of recent days. An installation is a user if any
 * message of any of its nodes shows a use.
 *
 * <p>Ids link the messages of up to 90 days. Short-lived installations and unlinked nodes are of
 * one day. Of such stretches of a span, the one with the most counts, so the result is then a lower
 * bound.
 *
 * <p>The last 7 days are those of the {@link ActiveInstallations}: they have the same short-lived
 * installations, as far as ids tell, and the same total.
 */
public final class FeatureUsers {

  /** The messages, each with a bit for each span that has its day. */
  private static final String MESSAGES =
      """
      SELECT *, %1$s[day - DATE '%2$s' + 1]::BIGINT AS in_spans, %3$s AS is_linked,
        %4$s AS unit_size, if(is_linked, _weight, _share) AS unit_weight
      FROM %5$s
      """;

  /**
   * A unit is a linked installation, or the unlinked nodes of a day that are alike, so that the
   * memory does not grow with each message. Its answer about a feature has the spans with a "no" in
   * the lower 32 bits, and those with a "yes" above them.
   */
  private static final String UNITS =
      """
      SELECT is_linked, is_linked AND NOT _short_lived AS lasting, _short_lived,
        (max(day) - DATE '1970-01-01') // if(lasting, %1$s, 1) AS stretch,
        any_value(_installation) AS _installation,
        bit_or(in_spans) AS seen, %2$s AS answers, if(is_linked, 1, count(*)) AS alike,
        alike * avg(unit_size) AS sizes, alike * avg(unit_weight) AS weights
      FROM (%3$s) GROUP BY is_linked, _short_lived, if(is_linked, _installation, %4$s)
      """;

  private static final String ANSWER = "bit_or(in_spans << 32 * (%s)::TINYINT)";

  private static final String SQL =
      """
      SELECT place, span, is_linked, lasting, stretch, _short_lived, is_counted, sum(n), sum(s), sum(w),
        sum(n) FILTER (tells), sum(s) FILTER (tells), sum(w) FILTER (tells),
        sum(n) FILTER (uses), sum(s) FILTER (uses), sum(w) FILTER (uses)
      FROM (
        SELECT *, (answer >> 32 >> span) & 1 = 1 AS uses, uses OR (answer >> span) & 1 = 1 AS tells
        FROM (
          SELECT place, is_linked, lasting, stretch, _short_lived, is_counted, seen, answer,
            sum(alike) AS n, sum(sizes) AS s, sum(weights) AS w
          FROM (SELECT *, NOT is_linked OR lasting OR %s AS is_counted, unnest(%s) AS place, unnest(answers) AS answer FROM (%s))
          GROUP BY ALL),
          range(%s) spans(span)
        WHERE (seen >> span) & 1 = 1)
      GROUP BY 1, 2, 3, 4, 5, 6, 7
      """;

  private record Key(int feature, int span) {}

  /** A period of ids for lasting installations, and a day for all others; both count from 1970. */
  private record Stretch(boolean isLinked, boolean isLasting, long number) {

    long period() {
      return isLasting ? number : number / DaySpan.DAYS_OF_IDS;
    }
  }

  private record Found(
      Key key, Stretch stretch, boolean isShortLived, boolean isCounted, Users users) {}

  private final Map<Key, List<Found>> found = new HashMap<>();
  private final List<DaySpan> spans;
  private final ActiveInstallations active;

  /**
   * Reads the messages.
   *
   * @param features whether a message shows a use, as SQL; NULL if it cannot tell
   * @param spans at most 31, within {@link Messages#RECENT} days and today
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
    // No installation outlives its ids, so only those of one period have to be in memory.
    for (var ids : read.byIds()) {
      var view = messages.during(ids);
      var rows =
          MESSAGES.formatted(
              ids.dates().stream().map(this::spansWith).toList(),
              ids.from(),
              isNodes ? "false" : "_linked",
              isNodes ? "1" : "_max_weight",
              view);
      for (var some : Expressions.split(features)) {
        var alike = Links.key("day, " + String.join(", ", some.values()));
        var units = UNITS.formatted(DaySpan.DAYS_OF_IDS, some.list(ANSWER), rows, alike);
        var sql = SQL.formatted(active.isCounted(), some.places(), units, this.spans.size());
        for (var row : Records.of(Found.class, view.derive(sql))) {
          found.computeIfAbsent(row.key(), none -> new ArrayList<>()).add(row);
        }
      }
    }
  }

  /** A bit for each span that has a day. */
  private int spansWith(LocalDate day) {
    return IntStream.range(0, spans.size())
        .map(at -> spans.get(at).contains(day) ? 1 << at : 0)
        .sum();
  }

  /** The users of the feature at a place, in one of the spans. */
  public Users of(int feature, DaySpan span) {
    var users = busiest(rows(feature, span).stream(), span);
    var week = active.week();
    if (span.equals(week)) {
      var total =
          active.among() == Among.NODES ? (double) active.all().nodes() : active.all().atMost();
      return users.scaledTo(total);
    }
    // A longer span has no fewer users than its last week.
    return span.contains(week) && spans.contains(week) ? users.max(of(feature, week)) : users;
  }

  /** Returns the short-lived users. */
  public Users.Part shortLived(int feature, DaySpan span) {
    return busiest(rows(feature, span).stream().filter(Found::isShortLived), span).using();
  }

  /** Returns the short-lived users of the last 7 days that are not active, on their busiest day. */
  public Users.Part uncounted(int feature) {
    var others = rows(feature, active.week()).stream().filter(row -> !row.isCounted());
    return atATime(others.toList()).using();
  }

  /** One that has just restarted with new ids looks short-lived, so periods are never added. */
  private Users busiest(Stream<Found> rows, DaySpan span) {
    var isWeek = span.equals(active.week());
    var all = rows.filter(row -> !isWeek || row.isCounted()).toList();
    var unlinked = all.stream().filter(row -> !row.stretch().isLinked()).toList();
    return all.stream()
        .filter(row -> row.stretch().isLinked())
        .collect(groupingBy(row -> row.stretch().period()))
        .values()
        .stream()
        .map(
            period ->
                isWeek
                    ? period.stream().map(Found::users).reduce(Users.NONE, Users::plus)
                    : atATime(period))
        .reduce(Users.NONE, Users::max)
        .plus(atATime(unlinked));
  }

  /** The lasting ones, and the others of their busiest day. */
  private static Users atATime(List<Found> rows) {
    var largest = new HashMap<Boolean, Users>();
    rows.stream()
        .collect(toMap(Found::stretch, Found::users, Users::plus))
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
    var periods = stretches.stream().filter(Stretch::isLinked).map(Stretch::period);
    var days = stretches.stream().filter(stretch -> !stretch.isLasting()).map(Stretch::number);
    return periods.distinct().count() > 1 || days.distinct().count() > 1;
  }

  /** Whether any installation, or any unlinked node, has never reported the feature's field. */
  public boolean hasSilent(int feature, DaySpan span) {
    return rows(feature, span).stream()
        .anyMatch(row -> row.users().reporting().seen() < row.users().all().seen());
  }

  private List<Found> rows(int feature, DaySpan span) {
    return found.getOrDefault(new Key(feature, spans.indexOf(span)), List.of());
  }
}
