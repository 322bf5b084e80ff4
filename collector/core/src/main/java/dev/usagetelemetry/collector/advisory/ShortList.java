package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.joining;

import java.util.Collection;

/** Abbreviates a collection for one line of the log, as in "a, b, c, d, e and 3 more". */
final class ShortList {

  private static final int MAX_NAMED = 5;

  private ShortList() {}

  static String of(Collection<?> things) {
    var names = things.stream().map(String::valueOf).distinct().sorted().toList();
    var first = names.stream().limit(MAX_NAMED).collect(joining(", "));
    return names.size() > MAX_NAMED
        ? "%s and %d more".formatted(first, names.size() - MAX_NAMED)
        : first;
  }
}
