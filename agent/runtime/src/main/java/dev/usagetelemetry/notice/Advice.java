package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The version to update to.
 *
 * @param fixed how many advisories of the running version it fixes
 * @param added how many others it has
 */
public record Advice(PlacedVersion version, int fixed, int added) {

  /** Each is held against all ranges. Real answers name a few hundred at most. */
  private static final int MOST_TRIED = 1_000;

  /**
   * The nearest later version without a known advisory, in a supported line if there is one. If
   * each has some, those with the least severe ones count.
   *
   * @param own the advisories of the running version
   * @return null if no version is known to fix any of them
   */
  static @Nullable Advice of(
      Notices notices, PlacedVersion running, List<Advisory> own, LocalDate today) {
    Advice best = null;
    var lowest = new int[0];
    for (var version : laterVersions(notices, running)) {
      var left = (int) own.stream().filter(advisory -> advisory.affects(version)).count();
      var all = notices.known().stream().filter(advisory -> advisory.affects(version)).toList();
      var drawbacks = drawbacks(notices, version, all, today);
      if (left < own.size() && (best == null || isLower(drawbacks, lowest))) {
        best = new Advice(version, own.size() - left, all.size() - left);
        lowest = drawbacks;
      }
    }
    return best;
  }

  /** Only a version that the answer names is known to exist. The nearest first. */
  private static List<PlacedVersion> laterVersions(Notices notices, PlacedVersion running) {
    return Stream.concat(
            notices.lines().stream().flatMap(line -> Stream.ofNullable(line.latest())),
            notices.known().stream().flatMap(Advisory::fixes))
        .filter(version -> running.isBefore(version) && !running.mayStandFor(version))
        .distinct()
        .sorted()
        .limit(MOST_TRIED)
        .toList();
  }

  /** What speaks against a version, the weightiest first. */
  private static int[] drawbacks(
      Notices notices, PlacedVersion version, List<Advisory> advisories, LocalDate today) {
    var bySeverity =
        Stream.of(Severity.values())
            .mapToInt(
                severity ->
                    (int) advisories.stream().filter(each -> each.severity() == severity).count());
    var support = notices.supportOf(version);
    return IntStream.concat(
            bySeverity,
            IntStream.of(
                notices.isUnclear(version) ? 1 : 0,
                version.isPreview() ? 1 : 0,
                support != null && support.hasEnded(today) ? 1 : 0,
                support == null ? 1 : 0))
        .toArray();
  }

  private static boolean isLower(int[] one, int[] other) {
    for (var at = 0; at < one.length; at++) {
      if (one[at] != other[at]) {
        return one[at] < other[at];
      }
    }
    return false;
  }
}
