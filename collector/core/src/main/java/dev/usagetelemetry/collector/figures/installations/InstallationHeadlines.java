package dev.usagetelemetry.collector.figures.installations;

import static dev.usagetelemetry.collector.figures.installations.InstallationCounts.MONTH;

import dev.usagetelemetry.collector.estimate.Estimate;
import dev.usagetelemetry.collector.estimate.Installations;
import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How many installations are active, and whether that has changed. */
public final class InstallationHeadlines {

  /** In standard deviations. */
  private static final double CHANCE = 4;

  private final InstallationCounts counts;
  private final Installations installations;
  private final Population counted;
  private final DaySpan data;
  private final Threshold threshold;
  private final ActiveInstallations active;

  public InstallationHeadlines(Reporters reporters) {
    this.counts = reporters.counts();
    this.active = reporters.active();
    this.installations = counts.estimates();
    this.counted = counts.counted();
    this.data = counts.data();
    this.threshold = reporters.threshold();
  }

  /** The installations and the short-lived ones add up to the total of every other figure. */
  public List<Headline> headlines() {
    var all = Estimate.of(active.all().atLeast(), active.all().atMost());
    var lasting = installations.lasting(active);
    var isApart =
        counted == Population.IN_USE
            && lasting.atMost() < all.atMost()
            && threshold.maySetApart(lasting.atMost(), all.atMost());
    var shown = isApart ? lasting : all;
    var hasShortLived = lasting.atMost() < all.atMost();
    var hasStarts = active.shortLived().atMost() > 0 && !installations.areNamed();
    var words =
        (shown.atMost() <= 1 ? "installation " : "installations ")
            + (hasStarts && !all.isRange() && all.atMost() > 1 ? bound(isApart) : "")
            + (active.week().days() == Messages.ACTIVE_DAYS
                ? "in the 7 days until " + active.week().to()
                : active.week().words())
            + (installations.areNamed() ? "" : ", estimated from starts and uptimes")
            + (counted == Population.IN_USE && !isApart && hasShortLived
                ? ", new and short-lived ones included"
                : "");
    if (threshold.count(all.atLeast()) == null && !threshold.hidesNothing()) {
      return List.of(new Headline("installations", null, null, threshold.limit(), "", words));
    }
    var headlines = new ArrayList<Headline>();
    var atMost = shown.isRange() ? threshold.upperEnd(shown.atLeast(), shown.atMost()) : null;
    headlines.add(
        new Headline(
            "installations", threshold.lowerEnd(shown.atLeast()), atMost, null, "", words));
    var tests = threshold.nonZeroCount(all.atMost() - shown.atMost());
    if (tests != null) {
      headlines.add(
          new Headline(
              "tests",
              tests,
              "",
              (tests.isOne()
                      ? "more was short-lived, seen on one day only: a new installation, a test, or a server that is replaced daily"
                      : "more were short-lived, seen on one day only: new installations, tests, or servers that are replaced daily")
                  + (installations.areNamed() ? "" : ", counted by their starts")));
    }
    return headlines;
  }

  /**
   * Without ids, a server that restarts several times a day looks like as many short-lived ones. A
   * number without those may lack that server, and a number with them may have it several times.
   */
  private static String bound(boolean areShortLivedApart) {
    return areShortLivedApart ? "or more " : "or fewer at a time ";
  }

  /** Whether there are more or fewer than a month before, in words; nothing if it may be chance. */
  public Optional<String> change() {
    if (data.days() < MONTH + Messages.ACTIVE_DAYS
        || installations.in(data.last(1), counted).isRange()) {
      return Optional.empty();
    }
    var now = onAnyDay(DaySpan.until(data.to(), Messages.ACTIVE_DAYS));
    var before = onAnyDay(DaySpan.until(data.to().minusDays(MONTH), Messages.ACTIVE_DAYS));
    // Those that came or left in this month, as far as ids tell. Without any, all may be others.
    var inMonth = installations.in(data.last(MONTH), Population.IN_USE).atLeast();
    var others = installations.areNamed() ? Math.max(1, 2 * inMonth - now - before) : now + before;
    var isChance =
        Math.abs(now - before) < Math.max(CHANCE * Math.sqrt((double) others), before / 50.0);
    var to = threshold.count(now);
    var from = threshold.count(before);
    if (isChance || now == 0 || before == 0 || to == null || from == null) {
      return Optional.empty();
    }
    return Optional.of(
        "%s installations on a typical day, %s from %s"
            .formatted(to, now > before ? "up" : "down", from));
  }

  /**
   * Returns the median of the line's days, so that a short outage is no loss of installations; 0 if
   * a day has no messages, since the days beside it are not whole either.
   */
  private long onAnyDay(DaySpan week) {
    var inLine = counts.inLine();
    var days = week.eachDay();
    var sorted =
        days.stream()
            .mapToLong(day -> counts.on(day, inLine))
            .filter(count -> count > 0)
            .sorted()
            .toArray();
    var hasOutage =
        days.stream().anyMatch(day -> installations.in(day, Population.EVERYBODY).atLeast() == 0);
    return hasOutage || sorted.length == 0 ? 0 : sorted[sorted.length / 2];
  }
}
