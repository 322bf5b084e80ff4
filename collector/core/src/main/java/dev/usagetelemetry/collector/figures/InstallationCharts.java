package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.Kind;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How many installations there are: by day, week and month. */
final class InstallationCharts {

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

  private final InstallationCounts counts;
  private final Installations installations;
  private final Population counted;
  private final Threshold threshold;
  private final int least;

  InstallationCharts(InstallationCounts counts, PublicationPolicy policy) {
    this.counts = counts;
    this.installations = counts.estimates();
    this.counted = counts.counted();
    this.threshold = policy.threshold();
    this.least = policy.minGroup();
  }

  List<Chart> charts() {
    var weeks = counts.weeks();
    var months = counts.months();
    var charts = new ArrayList<Chart>();
    charts.add(chart("installations", "Installations per day", "day", counts.data().eachDay(), 10));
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
   * @param characters of a date that name its span
   */
  private Chart chart(String id, String title, String first, List<DaySpan> spans, int characters) {
    var known = known(spans);
    var header = new ArrayList<>(List.of(first));
    header.addAll(known.columns);
    var rows = new ArrayList<List<@Nullable Object>>();
    for (var span : spans) {
      var row = new ArrayList<@Nullable Object>();
      row.add(span.from().toString().substring(0, characters));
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
