package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The version to which a vulnerable product, component or library should be upgraded.
 *
 * @param target null if no advisory of the running version names a fix
 * @param findings the advisories of the running version, most severe first
 */
public record Upgrade(@Nullable PlacedVersion target, List<Finding> findings) {

  /**
   * An advisory of the running version.
   *
   * @param fix the next version that fixes the advisory; null if none is known
   * @param isSolved whether the upgrade's target is free of the advisory
   */
  public record Finding(Advisory advisory, @Nullable PlacedVersion fix, boolean isSolved) {}

  /**
   * Finds the lowest later version that has no advisory with a known fix. The highest fix of the
   * running version's advisories is not enough, because that version may have advisories itself.
   *
   * @param all all advisories of the software
   */
  public static Upgrade of(NodeRisk.Part part, List<Advisory> all) {
    var running = PlacedVersion.ofServer(part.running().version());
    var target = running.flatMap(version -> highestFix(part.advisories(), version));
    for (var next = target; next.isPresent(); next = highestFix(all, next.get())) {
      target = next;
    }
    var to = target;
    return new Upgrade(
        to.orElse(null),
        part.advisories().stream()
            .map(
                each ->
                    new Finding(
                        each,
                        running.flatMap(version -> fix(each, version)).orElse(null),
                        to.isPresent() && isFreeOf(each, to.get())))
            .toList());
  }

  private static boolean isFreeOf(Advisory advisory, PlacedVersion version) {
    return advisory.ranges().stream().noneMatch(range -> range.contains(version))
        && advisory.unclear().stream().noneMatch(range -> range.contains(version));
  }

  private static Optional<PlacedVersion> highestFix(List<Advisory> all, PlacedVersion version) {
    return all.stream().flatMap(each -> fix(each, version).stream()).max(Comparator.naturalOrder());
  }

  private static Optional<PlacedVersion> fix(Advisory advisory, PlacedVersion version) {
    return advisory.ranges().stream()
        .filter(range -> range.contains(version))
        .findFirst()
        .map(VersionRange::end)
        .filter(end -> end.kind() == VersionRange.Kind.FIXED)
        .map(VersionRange.End::version);
  }
}
