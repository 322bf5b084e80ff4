package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an endpoint says about all versions of a product. It holds no free text for the operator.
 *
 * @param endedBefore no earlier version has support, unless its release line says so
 * @param advisories null if the endpoint says nothing about advisories
 * @param isComplete false if there are more advisories or affected versions than these
 * @param unclear the versions whose advisories are incomplete even if {@code isComplete}
 * @param components the notices about the libraries inside the product, by profile id or library
 *     key; the keys are never shown
 */
public record Notices(
    List<Line> lines,
    @Nullable PlacedVersion endedBefore,
    @Nullable List<Advisory> advisories,
    boolean isComplete,
    List<Advisory.Range> unclear,
    Map<String, Notices> components) {

  /**
   * A release line, such as 10.1: the versions that begin with these numbers. Its latest release
   * may be unknown.
   */
  public record Line(PlacedVersion numbers, @Nullable PlacedVersion latest, Support support) {}

  /**
   * Returns the advisories, the support and any newer release that apply to one version on a given
   * day.
   */
  public Standing about(PlacedVersion version, LocalDate today) {
    var newer =
        latestInLineOf(version)
            .filter(latest -> version.isBefore(latest) && !version.mayStandFor(latest));
    return new Standing(exposureOf(version, today), supportOf(version), newer.orElse(null));
  }

  private Exposure exposureOf(PlacedVersion version, LocalDate today) {
    var found = new ArrayList<Advisory>();
    var isCertain = advisories != null && isComplete && !isUnclear(version);
    for (var advisory : known()) {
      if (advisory.splits(version)) {
        isCertain = false;
      } else if (advisory.affects(version)) {
        found.add(advisory);
      }
    }
    if (found.isEmpty()) {
      return isCertain ? Exposure.NoFinding.CLEAR : Exposure.NoFinding.NOT_CHECKED;
    }
    found.sort(Advisory.WORST_FIRST);
    return new Exposure.Affected(
        List.copyOf(found), isCertain, Advice.of(this, version, found, today));
  }

  List<Advisory> known() {
    return advisories == null ? List.of() : advisories;
  }

  boolean isUnclear(PlacedVersion version) {
    return unclear.stream().anyMatch(range -> range.has(version) || range.splits(version));
  }

  Support supportOf(PlacedVersion version) {
    var own = linesOf(version);
    if (!own.isEmpty()) {
      return own.get(0).support();
    }
    var isTooOld =
        endedBefore != null && version.isBefore(endedBefore) && !version.mayStandFor(endedBefore);
    return isTooOld ? Support.Undated.ENDED : Support.Undated.NOT_CHECKED;
  }

  boolean hasDates() {
    return endedBefore != null
        || lines.stream().anyMatch(line -> line.support() != Support.Undated.NOT_CHECKED);
  }

  /**
   * Returns false if a version is newer than the last known release of a line whose support has
   * ended, and otherwise true. Such a fix is probably only for paying customers.
   */
  boolean mayBePublic(PlacedVersion version, LocalDate today) {
    return !supportOf(version).hasEnded(today)
        || latestInLineOf(version).filter(latest -> latest.isBefore(version)).isEmpty();
  }

  private Optional<PlacedVersion> latestInLineOf(PlacedVersion version) {
    return linesOf(version).stream().flatMap(line -> Stream.ofNullable(line.latest())).findFirst();
  }

  private List<Line> linesOf(PlacedVersion version) {
    return lines.stream()
        .filter(line -> version.isIn(line.numbers()) && !version.mayStandFor(line.numbers()))
        .sorted(Comparator.comparingInt(line -> -line.numbers().length()))
        .toList();
  }
}
