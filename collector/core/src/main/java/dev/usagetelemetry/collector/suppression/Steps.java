package dev.usagetelemetry.collector.suppression;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Groups sizes in steps of 1, 2, 5, 10 and so on, and merges neighboring steps with few nodes. */
final class Steps {

  /** The last step has no end: ten times as much is more than 64 bits hold. */
  private static final long LAST = 1_000_000_000_000_000_000L;

  private Steps() {}

  /**
   * The lower end of a value's step, as SQL; -1 stands for all below zero. A logarithm may be
   * rounded up just below a power of ten, so it is lowered a little, and the leading digit may then
   * be 10.
   */
  static String lowerEnd(String number) {
    var value = "(%s)::BIGINT".formatted(number);
    return ("CASE WHEN (%1$s) <= 0 THEN sign(%1$s)::BIGINT WHEN (%1$s) >= %3$s THEN %3$s"
            + " ELSE [1, 2, 2, 2, 5, 5, 5, 5, 5, 10][(%1$s) // %2$s] * %2$s END")
        .formatted(
            value, "pow(10, greatest(0, floor(log10(%s) - 1e-9)))::BIGINT".formatted(value), LAST);
  }

  /**
   * One or more steps.
   *
   * @param from the lowest value
   * @param to the highest value
   */
  record Range(Cell cell, long from, long to) {

    /** The SQL condition that its nodes meet. */
    String condition(String value) {
      return "(%s) BETWEEN %d AND %d".formatted(value, from, to);
    }
  }

  /**
   * Returns the ranges of all nodes, in order. A step with enough installations is a range of its
   * own. The rare steps between two such steps are merged until a range has enough; if all of them
   * together are too few, {@link Grouping} moves their range into "other".
   *
   * <p>The ends of a chart would tell the least and the greatest value of anybody, so a range of
   * rare steps begins where the previous range ends, and is open if it is the last.
   *
   * @param counts nodes by the lower end of their step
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
    // A range that has every possible value, such as "0 or more", says nothing.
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

  /** The highest value of a step. */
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

  /** As people read it: 20k, 5M, 100G. */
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
