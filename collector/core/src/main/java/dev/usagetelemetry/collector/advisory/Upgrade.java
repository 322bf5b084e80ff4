package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;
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
   * Finds the lowest later fix that has no advisory with a known fix. The highest fix of the
   * running version's advisories is not enough, because that version may have advisories itself.
   *
   * @param all all advisories of the software
   */
  public static Upgrade of(NodeRisk.Part part, List<Advisory> all) {
    var running = PlacedVersion.ofServer(part.running().version());
    var target =
        running
            .filter(version ->
                part.advisories().stream().anyMatch(each -> each.fixAfter(version).isPresent()))
            .flatMap(version -> target(version, all));
    return new Upgrade(
        target.orElse(null),
        part.advisories().stream()
            .map(each ->
                new Finding(
                    each,
                    running.flatMap(each::fixAfter).orElse(null),
                    target.filter(version -> isFreeOf(each, version)).isPresent()))
            .toList());
  }

  private static Optional<PlacedVersion> target(PlacedVersion running, List<Advisory> all) {
    return all.stream()
        .flatMap(each -> each.fixes().stream())
        .filter(running::isBefore)
        .sorted()
        .distinct()
        .filter(fix ->
            all.stream().noneMatch(each -> each.affects(fix) && each.fixAfter(fix).isPresent()))
        .findFirst();
  }

  private static boolean isFreeOf(Advisory advisory, PlacedVersion version) {
    return !advisory.affects(version)
        && advisory.unclear().stream().noneMatch(range -> range.contains(version));
  }
}
