package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Advisory;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Numbers the advisories of all services. A service's row refers to advisories by number, so the
 * page lists each only once and stays small.
 */
final class AdvisoryList {

  /**
   * Compares by identity, because services share the same advisory objects, and hashing their
   * version ranges is slow.
   */
  private final IdentityHashMap<Advisory, Integer> numbersOfAdvisories = new IdentityHashMap<>();

  private final Map<String, Integer> numbersOfLines = new LinkedHashMap<>();

  /**
   * Registers any new advisories, and returns the numbers of all given advisories, separated by
   * spaces.
   */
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

  /** Describes an advisory in one line, with all its aliases so that a search finds each. */
  private static String line(Advisory advisory) {
    var ids = Stream.concat(Stream.of(advisory.id()), advisory.aliases().stream());
    var artifacts = String.join(" ", advisory.artifacts());
    return ids.collect(joining(" "))
        + ", "
        + WhoIsExposed.word(advisory.severity())
        + (artifacts.isEmpty() ? "" : ", in " + artifacts);
  }
}
