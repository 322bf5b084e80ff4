package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the lists say about the versions that begin with some numbers.
 *
 * @param numbers such as {@code 10.1}, or those of one version that has its own end of support
 * @param latest its newest release, previews apart
 * @param supportEnds the first day without support
 * @param undated what holds if there is no such day
 */
public record ReleaseLine(
    String numbers, @Nullable String latest, @Nullable LocalDate supportEnds, Support undated) {

  /**
   * The newest first.
   *
   * @param lines that are listed, by their numbers
   * @param latest the newest releases that their entries name
   * @param versions that are listed
   */
  static List<ReleaseLine> of(
      Map<String, Release> lines,
      Map<String, String> latest,
      List<Release> versions,
      LocalDate today) {
    var support = new HashMap<>(lines);
    var newest = new HashMap<>(latest);
    var order = new VersionOrder();
    for (var release : versions) {
      var numbers = VersionNumbers.lines(release.version());
      if (numbers.isEmpty() || VersionOrder.isPreview(release.version())) {
        continue;
      }
      if (release.supportEnds() != null) {
        support.put(numbers.get(0), release);
      }
      if (release.date() == null || !release.date().isAfter(today)) {
        lineOf(numbers, lines.keySet())
            .ifPresent(line -> newest.merge(line, release.version(), BinaryOperator.maxBy(order)));
      }
    }
    return Stream.concat(support.keySet().stream(), newest.keySet().stream())
        .distinct()
        .sorted(order.reversed())
        .map(
            numbers -> {
              var known = support.getOrDefault(numbers, Release.unlisted(numbers));
              return new ReleaseLine(
                  numbers, newest.get(numbers), known.supportEnds(), known.undated());
            })
        .toList();
  }

  /**
   * The narrowest listed line of a version, or else its first two numbers.
   *
   * @param numbers all of its own, and then ever fewer
   */
  private static Optional<String> lineOf(List<String> numbers, Set<String> listed) {
    return numbers.stream()
        .skip(1)
        .filter(listed::contains)
        .findFirst()
        .or(
            () ->
                numbers.size() > 2
                    ? Optional.of(numbers.get(numbers.size() - 2))
                    : Optional.empty());
  }
}
