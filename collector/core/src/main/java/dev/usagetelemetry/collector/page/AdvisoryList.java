package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Advisory;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The advisories of all services. The page lists each advisory once, and a row refers to its
 * advisories by their numbers, so the page does not grow with services times advisories.
 */
final class AdvisoryList {

  /** By identity, since services share the objects, and the hash of one covers all its ranges. */
  private final IdentityHashMap<Advisory, Integer> numbersOfAdvisories = new IdentityHashMap<>();

  private final Map<String, Integer> numbersOfLines = new LinkedHashMap<>();

  /** Adds the advisories that are new, and returns the numbers of all, separated by spaces. */
  String add(List<Advisory> advisories) {
    return advisories.stream()
        .map(each -> numbersOfAdvisories.computeIfAbsent(each, this::number).toString())
        .collect(joining(" "));
  }

  private int number(Advisory advisory) {
    return numbersOfLines.computeIfAbsent(line(advisory), none -> numbersOfLines.size());
  }

  /** Returns one line for each advisory, in the order of their numbers, which begin at 0. */
  List<String> lines() {
    return List.copyOf(numbersOfLines.keySet());
  }

  /** A line has all ids, so that a search for any of them finds the row. */
  private static String line(Advisory advisory) {
    var ids = Stream.concat(Stream.of(advisory.id()), advisory.aliases().stream());
    var artifacts = String.join(" ", advisory.artifacts());
    return ids.collect(joining(" "))
        + ", "
        + WhoIsExposed.word(advisory.severity())
        + (artifacts.isEmpty() ? "" : ", in " + artifacts);
  }
}
