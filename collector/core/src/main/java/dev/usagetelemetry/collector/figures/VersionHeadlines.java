package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.figures.Figures.Headline;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How many nodes run the latest versions, how old versions are, and when their support ends. */
final class VersionHeadlines {

  private static final int LATEST = 3;
  private static final int SOON = 90;

  private final VersionsInUse inUse;
  private final List<Release> releases;
  private final LocalDate day;
  private final Threshold threshold;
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
    this.threshold = policy.threshold();
    this.nodes = inUse.nodes();
  }

  List<Headline> headlines() {
    var headlines = new ArrayList<Headline>();
    if (releases.size() > LATEST) {
      var latest = releases.subList(0, LATEST);
      var names = Words.or(latest.stream().map(Release::version).toList());
      var percent = percent(latest);
      if (percent != null) {
        headlines.add(
            new Headline(
                "versions.latest", percent, "%", "run one of the latest three versions: " + names));
      }
    }
    var age = medianAge();
    if (age != null) {
      headlines.add(
          new Headline(
              "versions.age",
              age,
              age.isOne() ? " day" : " days",
              "is the age of the median version"));
    }
    var ended = percent(unsupported(day));
    var soon = percent(unsupported(day.plusDays(SOON)));
    if (ended != null && soon != null && !soon.isZero()) {
      headlines.add(
          new Headline(
              "versions.unsupported",
              ended,
              "%",
              "run a version without support. It will be %s%% in %d days if nobody updates"
                  .formatted(soon, SOON)));
    }
    return headlines;
  }

  private List<Release> unsupported(LocalDate on) {
    return releases.stream()
        .filter(release -> release.supportEnds() != null && !release.supportEnds().isAfter(on))
        .toList();
  }

  private @Nullable Figure percent(List<Release> of) {
    return threshold.roundedPercent(inUse.nodes(of), nodes);
  }

  /** How old the version is that half of the nodes are newer than; null if it is not known. */
  private @Nullable Figure medianAge() {
    var ages = new ArrayList<Threshold.Frequency>();
    for (var release : releases) {
      var date = release.date();
      var age = date == null ? null : Long.valueOf(ChronoUnit.DAYS.between(date, day));
      ages.add(new Threshold.Frequency(age, inUse.nodes(List.of(release))));
    }
    return threshold.median(ages, nodes);
  }
}
