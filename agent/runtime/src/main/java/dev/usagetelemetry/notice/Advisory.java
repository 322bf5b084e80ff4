package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A vulnerability and the versions that have it.
 *
 * @param id such as {@code CVE-2025-24813}; empty if it has no id of a known shape
 * @param packages untrusted package URLs from the endpoint, which only {@link PackageNames} may
 *     show
 */
public record Advisory(String id, Severity severity, List<Range> ranges, List<String> packages) {

  static final Comparator<Advisory> WORST_FIRST =
      Comparator.comparing(Advisory::severity).thenComparing(advisory -> advisory.id().isEmpty());

  /**
   * A contiguous range of affected versions. {@code introduced} and {@code lastAffected} are
   * inclusive, and an upper bound is null if there is none.
   *
   * @param fixed the first version after the range, which has the fix
   * @param limit the first version after the range, about which the advisory says nothing
   */
  public record Range(
      PlacedVersion introduced,
      @Nullable PlacedVersion fixed,
      @Nullable PlacedVersion lastAffected,
      @Nullable PlacedVersion limit) {

    boolean has(PlacedVersion version) {
      return !version.isBefore(introduced)
          && (fixed == null || version.isBefore(fixed))
          && (lastAffected == null || !lastAffected.isBefore(version))
          && (limit == null || version.isBefore(limit));
    }

    /**
     * Returns whether this range covers only some of the releases that a shortened version, such as
     * {@code 10.1}, may mean.
     */
    boolean splits(PlacedVersion version) {
      return version.isSplitBy(introduced, fixed, false)
          || version.isSplitBy(introduced, limit, false)
          || version.isSplitBy(introduced, lastAffected, true);
    }
  }

  boolean affects(PlacedVersion release) {
    for (var range : ranges) {
      if (range.has(release)) {
        return true;
      }
    }
    return false;
  }

  boolean splits(PlacedVersion version) {
    return ranges.stream().anyMatch(range -> range.splits(version));
  }

  /**
   * Returns the next version that fixes this advisory, which may be in a later release line; empty
   * if none is known.
   */
  public Optional<PlacedVersion> fixFor(PlacedVersion version) {
    return fixes()
        .filter(fix -> version.isBefore(fix) && !affects(fix))
        .min(Comparator.naturalOrder());
  }

  Stream<PlacedVersion> fixes() {
    return ranges.stream().flatMap(range -> Stream.ofNullable(range.fixed()));
  }
}
