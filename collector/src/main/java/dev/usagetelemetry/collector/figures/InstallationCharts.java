package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Estimate;
import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Headline;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How many installations there are: by day, week and month, and lately. */
final class InstallationCharts {

  private static final int MONTH = 30;
  private static final int WEEK = 7;

  /** In standard deviations. */
  private static final double CHANCE = 4;

  /** What can be said about a span. */
  private enum Known {
    ALL("An installation is a cluster, or a server alone.", "installations"),
    TESTS(
        ALL.words + " Tests were seen on one day only, and never up for a day.",
        "installations",
        "with tests"),
    OPEN_END(
        ALL.words
            + " The messages do not tell how many nodes belong together, so there may be more.",
        "installations",
        "at most"),
    RANGE(
        "A restarted server may look like a new one, or nodes may belong together, so the number is between the two.",
        "at least",
        "at most");

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> columns;

    Known(String words, String... columns) {
      this.words = words;
      this.columns = List.of(columns);
    }
  }

  private final int least;
  private final Population counted;
  private final Threshold threshold;
  private final DaySpan data;
  private final List<DaySpan> weeks;
  private final List<DaySpan> months;
  private final Installations installations;

  /**
   * Counts.
   *
   * @param data the days that count
   */
  InstallationCharts(
      Connection connection, NodeIdentity identity, DaySpan data, PublicationPolicy policy)
      throws SQLException {
    this.least = policy.minGroup();
    this.threshold = policy.threshold();
    this.data = data;
    this.weeks = whole(day -> day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)));
    this.months = whole(day -> day.with(TemporalAdjusters.firstDayOfNextMonth()));
    var lately = Stream.of(lately(WEEK), lately(MONTH));
    var spans = Stream.of(weeks.stream(), months.stream(), lately).flatMap(each -> each).toList();
    this.installations = new Installations(connection, identity, data, spans);
    // Without ids, a server that restarts daily looks like a test, and only the vendor can know.
    this.counted =
        policy.withTests() && !installations.areNamed() ? Population.EVERYBODY : Population.IN_USE;
  }

  /** Weeks or months; only whole ones, since the others would look like a dip. */
  private List<DaySpan> whole(UnaryOperator<LocalDate> next) {
    return data.split(next).stream()
        .filter(span -> next.apply(span.from().minusDays(1)).equals(span.from()))
        .filter(span -> next.apply(span.from()).minusDays(1).equals(span.to()))
        .toList();
  }

  private DaySpan lately(int days) {
    return data.days() < days ? data : DaySpan.until(data.to(), days);
  }

  /** How many installations reported on the last day. */
  Estimate onLastDay() {
    return installations.in(DaySpan.day(data.to()), Population.EVERYBODY);
  }

  List<Headline> headlines() {
    var span = installations.areNamed() ? lately(MONTH) : DaySpan.day(data.to());
    var inUse = installations.in(span, counted);
    var tests = installations.in(span, Population.EVERYBODY).atLeast() - inUse.atLeast();
    if (inUse.atMost() < Math.max(1, least)) {
      return List.of();
    }
    var when = span.days() == 1 ? "on " + span.to() : "in the last %d days".formatted(span.days());
    var headlines = new ArrayList<Headline>();
    var what = inUse.atMost() == 1 ? "installation " : "installations ";
    // A lower end that is too small to be shown gives way to one that says nothing.
    var from = inUse.atLeast() < least ? 1 : inUse.atLeast();
    var to =
        inUse.isRange() ? Long.valueOf(threshold.upperEnd(inUse.atLeast(), inUse.atMost())) : null;
    headlines.add(new Headline("installations", from, to, "", what + when));
    if (tests >= Math.max(1, least)) {
      headlines.add(
          new Headline(
              "tests",
              tests,
              "",
              tests == 1
                  ? "more was a test, which ran for some hours"
                  : "more were tests, which ran for some hours"));
    }
    return headlines;
  }

  /** Whether there are more or fewer than a month before, in words; nothing if it may be chance. */
  Optional<String> change() {
    if (data.days() < MONTH + WEEK || onLastDay().isRange()) {
      return Optional.empty();
    }
    var now = onAnyDay(DaySpan.until(data.to(), WEEK));
    var before = onAnyDay(DaySpan.until(data.to().minusDays(MONTH), WEEK));
    // Those that came or left in this month, as far as ids tell. Without any, all may be others.
    var others =
        installations.areNamed()
            ? Math.max(1, installations.in(lately(MONTH), Population.IN_USE).atLeast() - now)
            : now + before;
    var isChance = Math.abs(now - before) < Math.max(CHANCE * Math.sqrt(others), before / 50);
    if (isChance || Math.min(now, before) < least) {
      return Optional.empty();
    }
    return Optional.of(
        "%,d installations on an average day, %s from %,d"
            .formatted(Math.round(now), now > before ? "up" : "down", Math.round(before)));
  }

  private double onAnyDay(DaySpan days) {
    return days.eachDay().stream()
        .mapToLong(day -> installations.in(day, counted).atLeast())
        .average()
        .orElse(0);
  }

  List<Chart> charts() {
    var charts = new ArrayList<Chart>();
    charts.add(chart("installations", "Installations per day", "day", data.eachDay(), 10));
    if (!weeks.isEmpty()) {
      charts.add(chart("installations.weeks", "Installations by week", "week from", weeks, 10));
    }
    if (!months.isEmpty()) {
      charts.add(chart("installations.months", "Installations by month", "month", months, 7));
    }
    return charts;
  }

  /**
   * A chart of days, weeks or months.
   *
   * @param letters of a date that name its span
   */
  private Chart chart(String id, String title, String first, List<DaySpan> spans, int letters) {
    var known = known(spans);
    var header = new ArrayList<>(List.of(first));
    header.addAll(known.columns);
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var span : spans) {
      var row = new ArrayList<@Nullable Object>();
      row.add(span.from().toString().substring(0, letters));
      row.addAll(numbers(span, known));
      rows.add(row);
    }
    return new Chart(id, title, known.words, Kind.LINE, header, rows);
  }

  private List<@Nullable Long> numbers(DaySpan span, Known known) {
    if (known == Known.ALL) {
      return Collections.singletonList(shown(installations.in(span, counted).atLeast()));
    } else if (known == Known.OPEN_END) {
      var inUse = installations.in(span, counted);
      var to = threshold.upperEnd(inUse.atLeast(), inUse.atMost());
      return Arrays.asList(shown(inUse.atLeast()), inUse.atMost() < least ? null : to);
    }
    var all = installations.in(span, Population.EVERYBODY);
    var least = shown(all.atLeast());
    if (known == Known.RANGE) {
      return Arrays.asList(least, least == null ? null : Long.valueOf(all.atMost()));
    }
    var inUse = installations.in(span, Population.IN_USE).atLeast();
    var tests = all.atLeast() - inUse;
    // The difference would show a few tests.
    return Arrays.asList(shown(inUse), threshold.allowsDifference(tests) ? least : null);
  }

  private Known known(List<DaySpan> spans) {
    var isRange = spans.stream().anyMatch(span -> installations.in(span, counted).isRange());
    if (spans.get(0).days() == 1) {
      return isRange ? Known.OPEN_END : Known.ALL;
    }
    return installations.areNamed() && !isRange ? Known.TESTS : Known.RANGE;
  }

  private @Nullable Long shown(long number) {
    return threshold.shown(number);
  }
}
