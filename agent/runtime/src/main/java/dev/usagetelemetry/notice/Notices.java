package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an endpoint says about all versions of a product. It has no place for a free text.
 *
 * @param endedBefore no earlier version has support, unless a line says so
 * @param advisories null if it says nothing about any
 * @param isComplete false if there are more advisories or affected versions than these
 * @param unclear the versions for which alone that is so
 * @param components by the ids of their profiles, which are only looked up and never shown
 */
public record Notices(
    List<Line> lines,
    @Nullable PlacedVersion endedBefore,
    @Nullable List<Advisory> advisories,
    boolean isComplete,
    List<Advisory.Range> unclear,
    Map<String, Notices> components) {

  /** The versions that begin with some numbers. What is not known about them is null. */
  public record Line(
      PlacedVersion numbers, @Nullable PlacedVersion latest, @Nullable Support support) {}

  /** What they mean for one version on a day. */
  public Standing about(PlacedVersion version, LocalDate today) {
    var found = new ArrayList<Advisory>();
    var isCertain = isComplete && !isUnclear(version);
    for (var advisory : known()) {
      if (advisory.splits(version)) {
        isCertain = false;
      } else if (advisory.affects(version)) {
        found.add(advisory);
      }
    }
    found.sort(Advisory.WORST_FIRST);
    var latest =
        linesOf(version).stream().flatMap(line -> Stream.ofNullable(line.latest())).findFirst();
    return new Standing(
        version,
        latest.filter(each -> version.isBefore(each) && !version.mayStandFor(each)).orElse(null),
        supportOf(version),
        // None of an incomplete list is not none.
        (isCertain && advisories != null) || !found.isEmpty() ? List.copyOf(found) : null,
        isCertain,
        found.isEmpty() ? null : Advice.of(this, version, found, today));
  }

  List<Advisory> known() {
    return advisories == null ? List.of() : advisories;
  }

  boolean isUnclear(PlacedVersion version) {
    return unclear.stream().anyMatch(range -> range.has(version) || range.splits(version));
  }

  @Nullable Support supportOf(PlacedVersion version) {
    var own = linesOf(version);
    var stated = own.isEmpty() ? null : own.get(0).support();
    var isTooOld =
        endedBefore != null && version.isBefore(endedBefore) && !version.mayStandFor(endedBefore);
    return own.isEmpty() && isTooOld ? new Support(null, true) : stated;
  }

  /** The narrowest first. */
  private List<Line> linesOf(PlacedVersion version) {
    return lines.stream()
        .filter(line -> version.isIn(line.numbers()) && !version.mayStandFor(line.numbers()))
        .sorted(Comparator.comparing(line -> -line.numbers().length()))
        .toList();
  }
}
