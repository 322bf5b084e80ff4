package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Groups numbers into ranges that begin at 1, 2, 5, 10, 20 and so on, and merges neighboring ranges
 * that have few installations.
 */
final class Steps {

  /**
   * The lower end of the last range, which has no upper end because ten times this value exceeds a
   * long.
   */
  private static final long LAST = 1_000_000_000_000_000_000L;

  private Steps() {}

  /**
   * Returns an SQL expression for the lower end of a number's range, which is -1 for all negative
   * numbers. A logarithm may be rounded up just below a power of ten, so it is lowered slightly,
   * and the leading digit may then be 10.
   */
  static String lowerEnd(String number) {
    var value = "(%s)::BIGINT".formatted(number);
    return ("CASE WHEN (%1$s) <= 0 THEN sign(%1$s)::BIGINT WHEN (%1$s) >= %3$s THEN %3$s"
            + " ELSE [1, 2, 2, 2, 5, 5, 5, 5, 5, 10][(%1$s) // %2$s] * %2$s END")
        .formatted(
            value, "pow(10, greatest(0, floor(log10(%s) - 1e-9)))::BIGINT".formatted(value), LAST);
  }

  /**
   * One bar of a chart of numbers, which covers the values {@code from} to {@code to}, both
   * included.
   */
  record Range(Cell cell, long from, long to) {

    /** Returns an SQL condition that is true if the given value lies in this range. */
    String condition(String value) {
      return "(%s) BETWEEN %d AND %d".formatted(value, from, to);
    }
  }

  /**
   * Returns the bars of a chart of numbers, in ascending order. A step (such as 20 to 49) with
   * enough installations is a range of its own. The rare steps between two such steps are merged
   * until a range has enough installations. If all of them together are too few, {@link Grouping}
   * moves their range into "other". There are no bars if a single one would cover every value.
   *
   * <p>The ends of a range must not reveal the lowest or highest value of a single installation. So
   * a range of rare steps begins where the previous range ends, and has no upper end if it is the
   * last.
   *
   * @param counts the nodes by the lower end of their step
   * @param unit the text after a number, such as " days"
   */
  static List<Range> of(int minGroup, Map<Long, Headcount> counts, String unit) {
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
        ranges.add(
            new Range(
                new Cell(label(from, last, unit), members),
                from < 0 ? Long.MIN_VALUE : from,
                highest(last)));
        from = highest(last) + 1;
        members = Headcount.NONE;
      }
    }
    // A single range that includes every possible value, such as "0 or more", tells the reader
    // nothing.
    var hasEveryValue =
        ranges.size() == 1 && ranges.get(0).from() <= 0 && ranges.get(0).to() == Long.MAX_VALUE;
    return hasEveryValue ? List.of() : ranges;
  }

  private static String label(long from, long lastStep, String unit) {
    var to = highest(lastStep);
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

  /** Returns the highest value of the step that begins at the given number, such as 49 for 20. */
  private static long highest(long step) {
    if (step <= 0) {
      return step;
    }
    if (step == LAST) {
      return Long.MAX_VALUE;
    }
    var power = 1L;
    while (power <= step / 10) {
      power *= 10;
    }
    return (step / power == 2 ? 5 * power : step / power == 5 ? 10 * power : 2 * power) - 1;
  }

  /** Formats a round number briefly, such as 20k, 5M or 100G. */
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
