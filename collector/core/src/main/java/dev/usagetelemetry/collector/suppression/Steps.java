package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Groups numbers into steps (ranges that begin at 1, 2, 5, 10, 20 and so on), and merges
 * neighboring steps that have too few installations to publish.
 */
final class Steps {

  /**
   * The lower end of the highest range of a histogram. That range has no upper end, because ten
   * times this value exceeds a long.
   */
  private static final long LAST = 1_000_000_000_000_000_000L;

  private Steps() {}

  /**
   * Returns an SQL expression that rounds a number down to 1, 2, 5, 10, 20 and so on. Zero stays 0,
   * and a negative number gives -1. The logarithm is lowered slightly because it may be rounded up
   * just below a power of ten, so the list also has an entry for the leading "digit" 10.
   */
  static String lowerEnd(String number) {
    var value = "(%s)::BIGINT".formatted(number);
    return ("CASE WHEN (%1$s) <= 0 THEN sign(%1$s)::BIGINT WHEN (%1$s) >= %3$s THEN %3$s"
            + " ELSE [1, 2, 2, 2, 5, 5, 5, 5, 5, 10][(%1$s) // %2$s] * %2$s END")
        .formatted(
            value, "pow(10, greatest(0, floor(log10(%s) - 1e-9)))::BIGINT".formatted(value), LAST);
  }

  /**
   * Returns the same expression, in which each number below {@code exactBelow} is a step of its
   * own.
   */
  static String lowerEnd(String number, long exactBelow) {
    return "if(%1$s BETWEEN 0 AND %2$s, %1$s, %3$s)"
        .formatted(number, exactBelow - 1, lowerEnd(number));
  }

  /**
   * One bar of a chart of numbers, which covers the values {@code from} to {@code to}, both
   * included.
   */
  record Range(Cell cell, long from, long to) {

    String condition(String value) {
      return "(%s) BETWEEN %d AND %d".formatted(value, from, to);
    }
  }

  /**
   * Returns the bars of a histogram, in ascending order. Each step (such as 20 to 49) with enough
   * installations is a bar, and neighboring steps with too few are merged. A bar that is still too
   * small is left for {@link Grouping} to hide.
   *
   * <p>A bar's ends must not reveal the lowest or highest value of a single installation. So a
   * merged bar begins where the previous bar ends, and has no upper end if it is the last.
   *
   * @param counts the nodes by the lower end of their step
   * @param unit the text after a number, such as " days"
   */
  static List<Range> of(int minGroup, Map<Long, Headcount> counts, long exactBelow, String unit) {
    var ranges = new ArrayList<Range>();
    var from = 0L;
    var members = Headcount.NONE;
    var sorted = new TreeMap<>(counts);
    for (var step : sorted.entrySet()) {
      var isRare = step.getValue().isSmall(minGroup);
      if (!isRare || step.getKey() < 0) {
        from = step.getKey();
      }
      members = members.plus(step.getValue());
      var later = sorted.tailMap(step.getKey(), false).values();
      var rareNeighbors =
          Headcount.sum(later.stream().takeWhile(each -> each.isSmall(minGroup)).toList());
      if (!isRare
          || rareNeighbors.count() == 0
          || (members.isEnough(minGroup) && rareNeighbors.isEnough(minGroup))) {
        var last = isRare && later.isEmpty() ? LAST : step.getKey();
        var to = last < exactBelow ? last : highest(last);
        var cell = new Cell(label(from, to, unit), members);
        ranges.add(new Range(cell, from < 0 ? Long.MIN_VALUE : from, to));
        from = to + 1;
        members = Headcount.NONE;
      }
    }
    // A single range that includes every possible value, such as "0 or more", tells the reader
    // nothing.
    var hasEveryValue =
        ranges.size() == 1
            && ranges.getFirst().from() <= 0
            && ranges.getFirst().to() == Long.MAX_VALUE;
    return hasEveryValue ? List.of() : ranges;
  }

  private static String label(long from, long to, String unit) {
    if (to == Long.MAX_VALUE) {
      return from < 0 ? "any" : number(from) + unit + " or more";
    }
    if (from < 0) {
      return to < 0 ? "below 0" : "below " + number(to + 1) + unit;
    }
    return to == from
        ? number(from) + unit
        : to < 1000 ? from + " to " + to + unit : number(from) + " to " + number(to + 1) + unit;
  }

  /** Returns the highest value of the range that begins at {@code step}, such as 49 for 20. */
  private static long highest(long step) {

    if (step == LAST) {
      return Long.MAX_VALUE;
    }
    var power = 1L;
    while (power <= step / 10) {
      power *= 10;
    }
    return (step / power == 2 ? 5 * power : step / power == 5 ? 10 * power : 2 * power) - 1;
  }

  private static String number(long value) {
    var units = List.of("", "k", "M", "G", "T", "P");
    var rest = value;
    var unit = 0;
    while (rest >= 1000 && rest % 1000 == 0 && unit < units.size() - 1) {
      rest /= 1000;
      unit++;
    }
    return rest + units.get(unit);
  }
}
