package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.joining;

import java.util.Collection;

/** Names some things in one line of the log. */
final class Few {

  private static final int NAMED = 5;

  private Few() {}

  static String of(Collection<?> things) {
    var names = things.stream().map(String::valueOf).distinct().sorted().toList();
    var first = names.stream().limit(NAMED).collect(joining(", "));
    return names.size() > NAMED ? "%s and %d more".formatted(first, names.size() - NAMED) : first;
  }
}
