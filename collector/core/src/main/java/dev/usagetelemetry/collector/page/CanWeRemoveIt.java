package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Week;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Window;
import dev.usagetelemetry.collector.figures.installations.Counted;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What {@code deprecations.html} shows. It says what was seen and who was not, and gives no
 * assurance: those who opt out may be just the ones who need a feature.
 */
record CanWeRemoveIt(List<DeprecatedFeature> features, Amount.Format format, PageNotes pageNotes) {

  /** Of its figure, in links. */
  static final String NAME = "can-we-remove-it";

  /** With less of the time counted, "no use" says so little that the page adds the percentage. */
  private static final int WELL_COUNTED = 90;

  enum Verdict {
    IN_USE("In use", Tone.BAD),
    USED_EARLIER("Used earlier", Tone.WARNING),
    NO_USE_SEEN("No use seen", Tone.CLEAR),
    UNKNOWN("Unknown", Tone.UNKNOWN);

    final String words;
    final Tone tone;

    Verdict(String words, Tone tone) {
      this.words = words;
      this.tone = tone;
    }
  }

  /** A week in the trend of a feature; its height is in percent of the highest. */
  record Bar(Week week, String amount, long height) {}

  /** The users in 7, 30 or 90 days. */
  record Period(Window window) {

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
      var use = window.use();
      var users = use.users();
      if (users == null) {
        return use.fewerThan() == null ? "unknown" : "fewer than " + use.fewerThan();
      }
      return (users.isZero() ? "none" : users) + " of " + use.reporting();
    }

    @Nullable Figure shortLived() {
      var some = window.shortLived();
      return some == null || some.isZero() ? null : some;
    }
  }

  /** One feature. */
  record Entry(DeprecatedFeature feature, Amount.Format format, List<String> notes) {

    Week lately() {
      return feature.lately();
    }

    Verdict verdict() {
      var survey = lately().survey();
      if (feature.uncounted() != null || (survey != null && survey.yes().isSomebody())) {
        return Verdict.IN_USE;
      } else if (feature.lastUse() != null) {
        return isUnused(lately()) ? Verdict.USED_EARLIER : Verdict.UNKNOWN;
      }
      return feature.periods().stream().map(Window::use).allMatch(Entry::isUnused)
          ? Verdict.NO_USE_SEEN
          : Verdict.UNKNOWN;
    }

    private static boolean isUnused(Week days) {
      var survey = days.survey();
      return survey != null && survey.isAllClear();
    }

    /** It names its total if that is not the page's. */
    Amount amount() {
      var uncounted = feature.uncounted();
      if (uncounted != null) {
        return new Amount(uncounted.number(), uncounted.noun());
      }
      var amount = amount(lately());
      var unit = format.unit(feature.among());
      var reporting = lately().reporting();
      var isPercentage = lately().users() != null && reporting != null && !format.isFew(reporting);
      return isPercentage && !notCounted().isEmpty()
          ? new Amount(amount.number(), "of %s reporting %s".formatted(reporting, unit))
          : amount;
    }

    private Amount amount(Week week) {
      var survey = week.survey();
      return survey == null ? new Amount("unknown", "") : format.of(survey.yes(), feature.among());
    }

    /** The number beside the verdict, or why there is none. */
    String number() {
      var unit = format.unit(feature.among());
      return switch (verdict()) {
        case IN_USE -> (isLowerBound() ? "at least " : "") + amount();
        case USED_EARLIER -> "last " + lastUse();
        case NO_USE_SEEN -> amountOfNobody(unit);
        case UNKNOWN ->
            lately().reporting() == null
                ? "too few %s report it".formatted(unit)
                : "no use reported, but not all could tell";
      };
    }

    private String amountOfNobody(String unit) {
      var reporting = lately().reporting();
      return reporting != null && reporting.isOne()
          ? "by the only %s that reports this feature".formatted(Amount.singular(unit))
          : "none of %s %s".formatted(reporting, unit);
    }

    /** Without ids, each day shows other users of a rare feature, and only one day's count. */
    private boolean isLowerBound() {
      return format.counted() == Counted.STARTS
          && periods().get(0).isLowerBound()
          && lately().users() != null;
    }

    /** Null unless it weakens the verdict. */
    @Nullable Figure timeCounted() {
      var percent = feature.periods().get(0).timeCounted();
      return verdict() != Verdict.IN_USE
              && percent != null
              && percent.number().longValue() < WELL_COUNTED
          ? percent
          : null;
    }

    /** Its name, when it goes, and why its total may be less than the page's. */
    String summary() {
      return feature.title()
          + (feature.removal().isEmpty() ? "" : ", to be removed in " + feature.removal())
          + (feature.uncounted() != null
              ? ". " + Attention.OUTSIDE_THE_TOTAL
              : isOfFewerThanAll() ? "; not all report it" : "");
    }

    private boolean isOfFewerThanAll() {
      var reporting = lately().reporting();
      return reporting != null && format.isFew(reporting) && !notCounted().isEmpty();
    }

    /** Only those that differ, while few days are stored. */
    List<Period> periods() {
      var periods = new TreeMap<Long, Period>();
      feature.periods().stream()
          .map(Period::new)
          .forEach(each -> periods.putIfAbsent(each.days(), each));
      return List.copyOf(periods.values());
    }

    /** Empty if no stored message shows a use. */
    String lastUse() {
      var last = feature.lastUse();
      if (last == null) {
        return "";
      }
      return (last.since().equals(last.until()) ? "on " : "in the week until ") + last.until();
    }

    /** Those whose messages lack its field; empty if there are none. */
    String notCounted() {
      var others = lately().notReporting();
      return others == null ? "some" : others.isZero() ? "" : others.toString();
    }

    /**
     * Returns the bars, the oldest first; none if only the last week is known, or no week has a
     * share. A week is drawn as high as the week after it if rounding may explain the difference.
     */
    List<Bar> bars() {
      var levels = new ArrayList<Week>();
      for (var week : feature.weeks()) {
        var later = levels.isEmpty() ? week : levels.get(levels.size() - 1);
        levels.add(
            week.percent() != null && later.percent() != null && !differ(week, later)
                ? later
                : week);
      }
      var highest = levels.stream().mapToDouble(CanWeRemoveIt::percent).max().orElse(0);
      var bars = new ArrayList<Bar>();
      for (var ago = levels.size() - 1; ago >= 0 && highest > 0; ago--) {
        var week = feature.weeks().get(ago);
        var level = levels.get(ago);
        var words =
            amount(level).equals(amount(week)) || format.threshold().hidesNothing()
                ? amount(week).toString()
                : "about the same as in the week after";
        if (!bars.isEmpty() || (ago > 0 && week.reporting() != null)) {
          bars.add(new Bar(week, words, Math.round(100 * percent(level) / highest)));
        }
      }
      return bars;
    }

    private boolean differ(Week one, Week other) {
      var first = one.survey();
      var second = other.survey();
      return first != null
          && second != null
          && first.yes().differsFrom(second.yes(), format.threshold());
    }

    /** Compares the first week of the trend with the last; empty unless they clearly differ. */
    String earlier() {
      var bars = bars();
      var first = bars.get(0).week();
      return !differ(first, lately()) || amount(first).equals(amount(lately()))
          ? ""
          : "%s earlier: %s"
              .formatted(
                  bars.size() == 2 ? "A week" : (bars.size() - 1) + " weeks",
                  amount(first).number());
    }
  }

  List<Entry> entries() {
    return features.stream()
        .map(feature -> new Entry(feature, format, pageNotes.beside(feature)))
        .toList();
  }

  private static double percent(Week week) {
    var percent = week.percent();
    var atMost = week.percentAtMost();
    // A range is drawn at its middle, since its lower end would look like a fall.
    return percent == null
        ? 0
        : (percent.number().doubleValue()
                + (atMost == null ? percent : atMost).number().doubleValue())
            / 2;
  }
}
