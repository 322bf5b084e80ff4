package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Headline;
import dev.usagetelemetry.collector.release.Release;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How many nodes run the latest versions, how old versions are, and when their support ends. */
final class VersionHeadlines {

  private static final int LATEST = 3;
  private static final int SOON = 90;

  private final VersionsInUse inUse;
  private final List<Release> releases;
  private final LocalDate day;
  private final PublicationPolicy policy;
  private final long nodes;

  /**
   * Counts nothing yet.
   *
   * @param inUse without any test, so its numbers are published only rounded
   */
  VersionHeadlines(VersionCounts versions, VersionsInUse inUse, PublicationPolicy policy) {
    this.inUse = inUse;
    // Without a list, a version that only tests run is not one of the latest.
    this.releases =
        versions.releases().stream()
            .filter(release -> policy.versions() != null || inUse.nodes(List.of(release)) > 0)
            .toList();
    this.day = inUse.day();
    this.policy = policy;
    this.nodes = inUse.nodes();
  }

  List<Headline> headlines() {
    if (nodes < Math.max(1, policy.minGroup())) {
      return List.of();
    }
    var headlines = new ArrayList<Headline>();
    if (releases.size() > LATEST) {
      var latest = releases.subList(0, LATEST);
      var names = Words.or(latest.stream().map(Release::version).toList());
      headlines.add(
          new Headline(
              "versions.latest",
              percent(latest),
              "%",
              "run one of the latest three versions: " + names));
    }
    medianAge()
        .ifPresent(
            days ->
                headlines.add(
                    new Headline(
                        "versions.age",
                        days,
                        days == 1 ? " day" : " days",
                        "is the age of the median version")));
    var ended = percent(unsupported(day));
    var soon = percent(unsupported(day.plusDays(SOON)));
    if (soon > 0) {
      headlines.add(
          new Headline(
              "versions.unsupported",
              ended,
              "%",
              "run a version without support. It will be %d%% in %d days if nobody updates"
                  .formatted(soon, SOON)));
    }
    return headlines;
  }

  private List<Release> unsupported(LocalDate on) {
    return releases.stream()
        .filter(release -> release.supportEnds() != null && !release.supportEnds().isAfter(on))
        .toList();
  }

  private long percent(List<Release> of) {
    return Math.min(100, Math.round(100.0 * policy.threshold().rounded(inUse.nodes(of)) / nodes));
  }

  /** How old the version is that half of the nodes are newer than; empty if it is not known. */
  private Optional<Long> medianAge() {
    for (var end = 1; end <= releases.size(); end++) {
      if (2 * inUse.nodes(releases.subList(0, end)) >= nodes) {
        return Optional.ofNullable(releases.get(end - 1).date())
            .map(date -> ChronoUnit.DAYS.between(date, day));
      }
    }
    return Optional.empty();
  }
}
