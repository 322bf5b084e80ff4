package dev.usagetelemetry.notice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an endpoint says about all versions of a product. It has no place for a free text.
 *
 * @param advisories null if it says nothing about any
 * @param isComplete false if there are more advisories or affected versions than these
 */
public record Notices(List<Line> lines, @Nullable List<Advisory> advisories, boolean isComplete) {

  /** The versions that begin with some numbers. What is not known about them is null. */
  public record Line(
      PlacedVersion numbers, @Nullable PlacedVersion latest, @Nullable Support support) {}

  /** What they mean for one version. */
  public Standing about(PlacedVersion version) {
    var own =
        lines.stream()
            .filter(line -> version.isIn(line.numbers()))
            .sorted(Comparator.comparing(line -> -line.numbers().length()))
            .toList();
    var latest = own.stream().flatMap(line -> Stream.ofNullable(line.latest())).findFirst();
    return new Standing(
        version,
        latest.filter(version::isBefore).orElse(null),
        own.isEmpty() ? null : own.get(0).support(),
        affecting(version).orElse(null),
        isComplete);
  }

  /** Empty if nobody knows: none of an incomplete list is not none. */
  private Optional<List<Advisory>> affecting(PlacedVersion version) {
    return Optional.ofNullable(advisories)
        .map(
            all ->
                all.stream()
                    .filter(advisory -> advisory.affects(version))
                    .sorted(
                        Comparator.comparing(Advisory::severity)
                            .thenComparing(advisory -> advisory.id().isEmpty()))
                    .toList())
        .filter(found -> isComplete || !found.isEmpty());
  }
}
