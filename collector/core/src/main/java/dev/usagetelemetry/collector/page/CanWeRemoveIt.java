package dev.usagetelemetry.collector.page;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Week;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Window;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * What {@code deprecations.html} shows. It says what was seen and who was not, and gives no
 * assurance: those who opt out may be just the ones who need a feature.
 */
record CanWeRemoveIt(List<DeprecatedFeature> features, PageNotes pageNotes) {

  /** A week in the trend of a feature; its height is in percent of the highest. */
  record Bar(Week week, String share, long height) {}

  /** The users in 7, 30 or 90 days. */
  record Line(Window window) {

    long days() {
      return ChronoUnit.DAYS.between(window.use().since(), window.use().until()) + 1;
    }

    String length() {
      var days = Math.min(days(), window.days().days());
      return days == 1 ? "1 day" : days + " days";
    }

    boolean isLowerBound() {
      return window.bound() == DeprecatedFeature.Bound.LOWER;
    }

    String users() {
      return share(window.use());
    }

    boolean hasShortLived() {
      var some = window.shortLived();
      return some == null ? window.use().users() != null : !some.isZero();
    }
  }

  /** One feature. */
  record Entry(DeprecatedFeature feature, List<String> notes) {

    Week lately() {
      return feature.lately();
    }

    /** Whether no use was seen, although some could not tell. */
    boolean isUnchecked() {
      return CanWeRemoveIt.isUnchecked(lately());
    }

    /** The same in any period, while the last week has a certain no. */
    boolean wasUnchecked() {
      return feature.periods().stream().map(Window::use).anyMatch(CanWeRemoveIt::isUnchecked);
    }

    boolean isUnseen() {
      var users = lately().users();
      return users != null && users.isZero();
    }

    String verdict() {
      var isOne = requireNonNull(lately().reporting()).isOne();
      return share(lately())
          + " "
          + (isOne ? feature.among().replaceFirst("s$", "") : feature.among());
    }

    boolean isLowerBound() {
      return lines().get(0).isLowerBound();
    }

    /** Only those that differ, while few days are stored. */
    List<Line> lines() {
      var lines = new TreeMap<Long, Line>();
      feature.periods().stream()
          .map(Line::new)
          .forEach(line -> lines.putIfAbsent(line.days(), line));
      return List.copyOf(lines.values());
    }

    /** Empty if no stored message shows a use. */
    String lastUse() {
      var last = feature.lastUse();
      if (last == null) {
        return "";
      }
      return (last.since().equals(last.until()) ? "on " : "in the week until ") + last.until();
    }

    boolean isReportedByAll() {
      var others = lately().notReporting();
      return others != null && others.isZero();
    }

    /** The oldest first; none if only the last week is known. */
    List<Bar> bars() {
      var highest = feature.weeks().stream().mapToDouble(CanWeRemoveIt::percent).max().orElse(0);
      var bars = new ArrayList<Bar>();
      for (var ago = feature.weeks().size() - 1; ago >= 0; ago--) {
        var week = feature.weeks().get(ago);
        if (!bars.isEmpty() || (ago > 0 && week.reporting() != null)) {
          bars.add(
              new Bar(
                  week, share(week), highest == 0 ? 0 : Math.round(100 * percent(week) / highest)));
        }
      }
      return bars;
    }

    String earlier() {
      var bars = bars();
      return "%s earlier: %s."
          .formatted(
              bars.size() == 2 ? "A week" : (bars.size() - 1) + " weeks", bars.get(0).share());
    }
  }

  List<Entry> entries() {
    return features.stream().map(feature -> new Entry(feature, pageNotes.beside(feature))).toList();
  }

  String days() {
    var days = features.get(0).lately();
    return days.since().equals(days.until())
        ? "on " + days.until()
        : "from %s to %s".formatted(days.since(), days.until());
  }

  private static boolean isUnchecked(Week week) {
    return week.reporting() != null && week.users() == null && week.fewerThan() == null;
  }

  /** As in "fewer than 20 of 12,400". */
  private static String share(Week week) {
    var users = week.users();
    var count = users == null ? "fewer than " + week.fewerThan() : users.isZero() ? "none" : users;
    return week.reporting() == null || isUnchecked(week)
        ? "unknown"
        : count + " of " + week.reporting();
  }

  private static double percent(Week week) {
    var percent = week.percent();
    return percent == null ? 0 : percent.number().doubleValue();
  }

  boolean hasLowerBounds() {
    return entries().stream().flatMap(each -> each.lines().stream()).anyMatch(Line::isLowerBound);
  }
}
