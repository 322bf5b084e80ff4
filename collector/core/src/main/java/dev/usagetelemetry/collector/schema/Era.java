package dev.usagetelemetry.collector.schema;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A range of versions whose messages are read alike. It ends where the next one begins.
 *
 * @param from the numbers of its first version; none for messages without a version
 * @param releases that may have sent such a message, by their place in the history
 * @param isCertain whether no release without a schema is to be expected in it
 */
public record Era(List<Long> from, Set<Integer> releases, boolean isCertain) {
  /**
   * Its group has the numbers of a version, in Java and in DuckDB. A candidate or a snapshot counts
   * as its release.
   */
  public static final String NUMBERS =
      "^(?:[a-z]+-)?v?([0-9]{1,9}(?:\\.[0-9]{1,9}){0,5})(?:$|[-.+_])";

  /** Shorter versions are filled up with zeros. */
  public static final int LENGTH = 6;

  static final Comparator<List<Long>> ORDER =
      Comparator.comparing(numbers -> numbers.toArray(Long[]::new), Arrays::compare);

  private static final Pattern VERSION = Pattern.compile(NUMBERS);

  /** None if the schema names no version. */
  static List<Long> numbers(ReleaseSchema release) {
    var version = VERSION.matcher(release.version().orElse(""));
    return version.find()
        ? filled(Stream.of(version.group(1).split("\\.", -1)).map(Long::valueOf))
        : List.of();
  }

  private static List<Long> filled(Stream<Long> numbers) {
    return Stream.concat(numbers, Stream.generate(() -> 0L)).limit(LENGTH).toList();
  }

  /**
   * All eras of a product, in order. A release stands for its later patches. Any other version may
   * be like the release before it or the one after it.
   *
   * @param undated releases without a version that need not be older than those with one
   * @param isComplete whether the product has had no other release
   */
  static List<Era> of(List<ReleaseSchema> releases, Set<Integer> undated, boolean isComplete) {
    var byVersion = new TreeMap<List<Long>, Set<Integer>>(ORDER);
    var all = new HashSet<Integer>();
    for (var at = 0; at < releases.size(); at++) {
      byVersion.computeIfAbsent(numbers(releases.get(at)), none -> new HashSet<>()).add(at);
      all.add(at);
    }
    var earliest = requireNonNullElse(byVersion.remove(List.of()), all);
    var eras = new ArrayList<>(List.of(new Era(List.of(), all, isComplete)));
    if (!byVersion.isEmpty()) {
      eras.add(new Era(filled(Stream.of()), earliest, false));
    }
    byVersion.forEach(
        (version, own) -> {
          eras.add(new Era(version, own, true));
          var nextLine = filled(Stream.of(version.get(0), version.get(1) + 1));
          var next = byVersion.higherEntry(version);
          if (next == null || ORDER.compare(nextLine, next.getKey()) < 0) {
            var neighbors = new HashSet<>(own);
            neighbors.addAll(undated);
            neighbors.addAll(next == null ? Set.of() : next.getValue());
            eras.add(new Era(nextLine, neighbors, false));
          }
        });
    return List.copyOf(eras);
  }
}
