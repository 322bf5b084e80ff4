package dev.usagetelemetry.collector.suppression;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rules for publishing a line over days. A single gap among zeros would reveal the day on which
 * a few installations did something, and so would a single dip in a line that otherwise includes
 * everybody. So if a line has days with "a few" and days with "nobody", it shows both alike. The
 * same holds for "all but a few" and "everybody".
 */
public final class Trend {

  /** The nodes of one day that have a property, and those that do not. */
  public record Day(Headcount with, Headcount without) {}

  private Trend() {}

  /**
   * Returns the rounded number of nodes for each day that may be published. The line keeps its
   * level until the nodes have changed by half a rounding step, so that 49, 51, 49 is not drawn as
   * 40, 60, 40.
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
    return withoutRevealingGaps(line, threshold);
  }

  /**
   * Returns the figures of a line. If any day is hidden, the zeros are left out too, so that a gap
   * does not reveal a small group.
   *
   * @param line has an empty value for a hidden day, and no entry for a day without messages
   */
  public static Map<LocalDate, Figure> withoutRevealingGaps(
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
