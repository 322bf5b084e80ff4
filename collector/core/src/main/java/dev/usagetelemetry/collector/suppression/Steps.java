package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups sizes in steps of 1, 2, 5, 10 and so on, and merges steps with few nodes. */
final class Steps {

  /** The last step has no end: ten times as much is more than 64 bits hold. */
  private static final long LAST = 1_000_000_000_000_000_000L;

  /** The lower end of each step, by its highest value: -1 stands for all below zero. */
  private static final Map<Long, Long> BY_HIGHEST =
      Stream.iterate(-1L, step -> highest(step) + 1)
          .takeWhile(step -> step >= -1)
          .collect(
              Collectors.toMap(Steps::highest, step -> step, (one, same) -> one, TreeMap::new));

  private Steps() {}

  /** An aggregate that counts the values in each step. */
  static String histogram(String value) {
    return "histogram((%s)::BIGINT, %s::BIGINT[])".formatted(value, BY_HIGHEST.keySet());
  }

  /** What {@link #histogram} has counted, by the lower end of each step that has a value. */
  static Map<Long, Long> counts(@Nullable Object histogram) {
    var counts = new TreeMap<Long, Long>();
    if (histogram instanceof Map<?, ?> steps) {
      steps.forEach(
          (highest, nodes) ->
              counts.put(requireNonNull(BY_HIGHEST.get(Rows.number(highest))), Rows.number(nodes)));
    }
    counts.values().removeIf(nodes -> nodes == 0);
    return counts;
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
   * Ranges with enough nodes.
   *
   * @param counts nodes by the lower end of their step
   * @param unit the text after a number, such as " days"
   */
  static List<Range> of(int minGroup, Map<Long, Long> counts, String unit) {
    var ranges = new ArrayList<Range>();
    var from = Long.MIN_VALUE;
    var nodes = 0L;
    var sorted = new TreeMap<>(counts);
    for (var step : sorted.entrySet()) {
      from = from == Long.MIN_VALUE ? step.getKey() : from;
      nodes += step.getValue();
      var left = sum(sorted.tailMap(step.getKey(), false));
      if (nodes >= minGroup && (left == 0 || left >= minGroup)) {
        var cell = new Cell(label(from, step.getKey(), unit), nodes);
        ranges.add(new Range(cell, from < 0 ? Long.MIN_VALUE : from, highest(step.getKey())));
        from = Long.MIN_VALUE;
        nodes = 0;
      }
    }
    return nodes == 0 ? ranges : List.of();
  }

  private static long sum(Map<Long, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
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
