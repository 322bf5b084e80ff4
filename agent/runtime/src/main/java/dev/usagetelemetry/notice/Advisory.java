package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A vulnerability and the versions that have it.
 *
 * @param id such as {@code CVE-2025-24813}; empty if it has none of a known shape
 */
public record Advisory(String id, Severity severity, List<Range> ranges) {

  /**
   * Affected versions without a gap. A bound is null if there is none.
   *
   * @param fixed the first version after them, which has the fix
   * @param limit the first version after them, of which nothing is said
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
  }

  boolean affects(PlacedVersion version) {
    return ranges.stream().anyMatch(range -> range.has(version));
  }

  /** The next version that fixes it for an affected one; empty if none is known. */
  public Optional<PlacedVersion> fixFor(PlacedVersion version) {
    PlacedVersion latest = null;
    for (var range : ranges) {
      var fixed = range.fixed();
      if (fixed != null && range.has(version) && (latest == null || latest.isBefore(fixed))) {
        latest = fixed;
      }
    }
    return Optional.ofNullable(latest);
  }
}
