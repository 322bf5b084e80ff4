package dev.usagetelemetry.collector.suppression;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The rules for a line over days. One gap among zeros would name the day on which a few
 * installations did something, and so would one dip in a line of everybody. So a line shows "a few"
 * and "nobody" alike if it has both, and likewise "all but a few" and "everybody".
 */
public final class Trend {

  /** The nodes of a day that have a property, and all others. */
  public record Day(Headcount with, Headcount without) {}

  private Trend() {}

  /** The rounded nodes of each day that may be shown. */
  public static Map<LocalDate, Figure> of(Map<LocalDate, Day> days, Threshold threshold) {
    var minGroup = threshold.minGroup();
    var rounder = new Rounder(minGroup);
    var enough = new HashMap<>(days);
    enough.values().removeIf(day -> !day.with.plus(day.without).isEnough(minGroup));
    var largestRest =
        enough.values().stream()
            .map(Day::without)
            .filter(rest -> rest.isSmall(minGroup))
            .mapToLong(Headcount::count)
            .max()
            .orElse(0);
    var line = new HashMap<LocalDate, Optional<Figure>>();
    enough.forEach(
        (date, day) -> {
          var isNearlyAll = largestRest > 0 && !day.without.isEnough(minGroup);
          var all = Rounded.exact(day.with.count() + day.without.count());
          var isHidden = day.with.isSmall(minGroup) || (isNearlyAll && largestRest >= minGroup);
          var count = rounder.part(day.with, isNearlyAll ? Headcount.of(1) : day.without, all);
          line.put(date, isHidden ? Optional.empty() : Optional.of(new Figure(count.shown())));
        });
    return withoutTellingGaps(line, threshold);
  }

  /**
   * The figures of a line, without its zeros if any figure is hidden.
   *
   * @param line empty where a figure is hidden; a day without messages is missing
   */
  public static Map<LocalDate, Figure> withoutTellingGaps(
      Map<LocalDate, Optional<Figure>> line, Threshold threshold) {
    var hasGaps = !threshold.hidesNothing() && line.containsValue(Optional.<Figure>empty());
    var shown = new HashMap<LocalDate, Figure>();
    line.forEach(
        (day, figure) ->
            figure
                .filter(each -> !hasGaps || !each.isZero())
                .ifPresent(each -> shown.put(day, each)));
    return shown;
  }
}
