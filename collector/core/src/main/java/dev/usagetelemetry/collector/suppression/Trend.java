package dev.usagetelemetry.collector.suppression;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rules for a line over days. One gap among zeros would name the day on which a few
 * installations did something, and so would one dip in a line of everybody. So a line shows "a few"
 * and "nobody" alike if it has both, and likewise "all but a few" and "everybody".
 */
public final class Trend {

  /** The nodes of a day that have a property, and all others. */
  public record Day(Headcount with, Headcount without) {}

  private Trend() {}

  /**
   * Returns the rounded nodes of each day that may be shown. The line keeps its level until the
   * nodes have changed by half a step, so that 49, 51, 49 is not drawn as 40, 60, 40.
   */
  public static Map<LocalDate, Figure> of(Map<LocalDate, Day> days, Threshold threshold) {
    var minGroup = threshold.minGroup();
    var rounder = new Rounder(minGroup);
    var enough = new TreeMap<>(days);
    enough.values().removeIf(day -> !day.with.plus(day.without).isEnough(minGroup));
    var mostHidden =
        enough.values().stream()
            .map(Day::without)
            .filter(rest -> rest.isSmall(minGroup))
            .mapToLong(Headcount::count)
            .max()
            .orElse(0);
    var line = new HashMap<LocalDate, Optional<Figure>>();
    Headcount level = null;
    for (var entry : enough.entrySet()) {
      var day = entry.getValue();
      Rounded count = null;
      if (mostHidden > 0 && day.with.isEnough(minGroup) && !day.without.isEnough(minGroup)) {
        count = rounder.blur(day.with, day.without, mostHidden);
      } else if (day.with.count() == 0 || day.without.count() == 0) {
        count = Rounded.exact(day.with.count());
      } else if (day.with.isEnough(minGroup)) {
        if (level == null || 2 * Math.abs(day.with.count() - level.count()) >= minGroup) {
          level = day.with;
        }
        count =
            rounder.part(level, day.without, Rounded.exact(day.with.count() + day.without.count()));
      }
      line.put(entry.getKey(), Optional.ofNullable(count).map(each -> new Figure(each.shown())));
    }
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
