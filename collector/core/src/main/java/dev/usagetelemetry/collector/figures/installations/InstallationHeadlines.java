package dev.usagetelemetry.collector.figures.installations;

import static dev.usagetelemetry.collector.figures.installations.InstallationCounts.MONTH;
import static dev.usagetelemetry.collector.figures.installations.InstallationCounts.WEEK;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How many installations there were lately, and whether that has changed. */
public final class InstallationHeadlines {

  /** In standard deviations. */
  private static final double CHANCE = 4;

  private final InstallationCounts counts;
  private final Installations installations;
  private final Population counted;
  private final DaySpan data;
  private final Threshold threshold;

  public InstallationHeadlines(InstallationCounts counts, Threshold threshold) {
    this.counts = counts;
    this.installations = counts.estimates();
    this.counted = counts.counted();
    this.data = counts.data();
    this.threshold = threshold;
  }

  public List<Headline> headlines() {
    var span = installations.areNamed() ? counts.lately(MONTH) : DaySpan.day(data.to());
    var inUse = installations.in(span, counted);
    var tests =
        threshold.nonZeroCount(
            installations.in(span, Population.EVERYBODY).atLeast() - inUse.atLeast());
    if (threshold.nonZeroCount(inUse.atMost()) == null) {
      return List.of();
    }
    var when = span.days() == 1 ? "on " + span.to() : "in the last %d days".formatted(span.days());
    var headlines = new ArrayList<Headline>();
    var what = inUse.atMost() == 1 ? "installation " : "installations ";
    var from = threshold.lowerEnd(inUse.atLeast());
    var to = inUse.isRange() ? threshold.upperEnd(inUse.atLeast(), inUse.atMost()) : null;
    headlines.add(
        new Headline(
            "installations",
            from,
            to,
            null,
            "",
            what + when + (installations.areNamed() ? "" : ", estimated from starts and uptimes")));
    if (tests != null) {
      headlines.add(
          new Headline(
              "tests",
              tests,
              "",
              (tests.isOne() ? "more was" : "more were")
                  + " short-lived: tests, or servers that are replaced daily"
                  + (installations.areNamed() ? "" : ", counted by their starts")));
    }
    return headlines;
  }

  /** Whether there are more or fewer than a month before, in words; nothing if it may be chance. */
  public Optional<String> change() {
    if (data.days() < MONTH + WEEK || counts.onLastDay().isRange()) {
      return Optional.empty();
    }
    var now = onAnyDay(DaySpan.until(data.to(), WEEK));
    var before = onAnyDay(DaySpan.until(data.to().minusDays(MONTH), WEEK));
    // Those that came or left in this month, as far as ids tell. Without any, all may be others.
    var others =
        installations.areNamed()
            ? Math.max(1, installations.in(counts.lately(MONTH), Population.IN_USE).atLeast() - now)
            : now + before;
    var isChance = Math.abs(now - before) < Math.max(CHANCE * Math.sqrt(others), before / 50);
    var to = threshold.mean(now);
    var from = threshold.mean(before);
    if (isChance || now == 0 || before == 0 || to == null || from == null) {
      return Optional.empty();
    }
    return Optional.of(
        "%s installations on a typical day, %s from %s"
            .formatted(to, now > before ? "up" : "down", from));
  }

  /** The median, so that an outage is no loss of installations; 0 if most of the days are gaps. */
  private double onAnyDay(DaySpan days) {
    var known =
        days.eachDay().stream()
            .mapToDouble(day -> installations.in(day, counted).atLeast())
            .filter(count -> count > 0)
            .sorted()
            .toArray();
    return 2 * known.length < days.days() ? 0 : known[known.length / 2];
  }
}
