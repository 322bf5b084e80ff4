package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How many nodes run the latest versions, how old versions are, and when their support ends. */
public final class VersionHeadlines {

  private static final int LATEST = 3;
  private static final int SOON = 90;

  private final VersionCounts versions;
  private final VersionsInUse inUse;
  private final PublicationPolicy policy;
  private final LocalDate day;
  private final Threshold threshold;
  private final long nodes;

  /** What nodes run, the newest first. */
  private final List<Release> running;

  /**
   * Counts nothing yet.
   *
   * @param inUse without any test, so its numbers are published only rounded
   */
  public VersionHeadlines(VersionCounts versions, VersionsInUse inUse, PublicationPolicy policy) {
    this.versions = versions;
    this.inUse = inUse;
    this.policy = policy;
    this.running =
        inUse.exact().keySet().stream()
            .filter(VersionCounts::isVersion)
            .sorted(new VersionOrder().reversed())
            .map(versions::release)
            .toList();
    this.day = inUse.day();
    this.threshold = policy.threshold();
    this.nodes = inUse.nodes();
  }

  public List<Headline> headlines() {
    var headlines = new ArrayList<Headline>();
    latest().ifPresent(headlines::add);
    var age = medianAge();
    if (age != null) {
      headlines.add(
          new Headline(
              "versions.age",
              age,
              age.isOne() ? " day" : " days",
              "is the age of the median version"));
    }
    unsupported().ifPresent(headlines::add);
    return headlines;
  }

  /**
   * Only a list of exact versions tells which are the latest. Without one, a vendor's users come
   * close, but the fleet of one organization may be years behind.
   */
  private Optional<Headline> latest() {
    if (policy.versions() != null) {
      return listIsCurrent()
          ? latest(versions.listed(), "run one of the latest three versions: ")
          : Optional.empty();
    }
    // A version that only tests run is left out.
    var shown = versions.releases().stream().filter(running::contains).toList();
    return threshold.isOwnFleet()
        ? Optional.empty()
        : latest(shown, "run one of the three highest versions on this page: ");
  }

  private Optional<Headline> latest(List<Release> releases, String words) {
    var latest = releases.stream().limit(LATEST).toList();
    var names = Words.or(latest.stream().map(Release::version).toList());
    return Optional.ofNullable(releases.size() > LATEST ? percent(latest) : null)
        .map(percent -> new Headline("versions.latest", percent, "%", words + names));
  }

  /**
   * No version in the chart is unlisted and newer than one of the latest three, as 9.4.53 is than
   * 9.4.
   */
  private boolean listIsCurrent() {
    var latest = versions.listed().stream().limit(LATEST).map(Release::version).toList();
    var order = new VersionOrder();
    return inUse.groups().labels().stream()
        .filter(VersionCounts::isVersion)
        .filter(name -> !versions.isListed(name) && !VersionOrder.isPreview(name))
        .noneMatch(name -> latest.stream().anyMatch(listed -> order.compare(name, listed) > 0));
  }

  private Optional<Headline> unsupported() {
    var ended = percent(with(Support.ENDED, day));
    var soon = percent(with(Support.ENDED, day.plusDays(SOON)));
    if (ended == null || soon == null || soon.isZero()) {
      return Optional.empty();
    }
    var known = inUse.nodes(with(Support.ENDED, day)) + inUse.nodes(with(Support.SUPPORTED, day));
    var unknown = threshold.roundedPercent(nodes - known, nodes);
    var words =
        "run a version without support. It will be %s%% in %d days if nobody updates"
                .formatted(soon, SOON)
            + (unknown == null || unknown.isZero()
                ? ""
                : ". It is unknown for %s%%".formatted(unknown));
    return Optional.of(new Headline("versions.unsupported", ended, "%", words));
  }

  private List<Release> with(Support support, LocalDate on) {
    return running.stream().filter(release -> release.supportOn(on) == support).toList();
  }

  private @Nullable Figure percent(List<Release> of) {
    return threshold.roundedPercent(inUse.nodes(of), nodes);
  }

  /** How old the version is that half of the nodes are newer than; null if it is not known. */
  private @Nullable Figure medianAge() {
    var ages = new ArrayList<Threshold.Frequency>();
    for (var release : versions.listed()) {
      var date = release.date();
      var age = date == null ? null : Long.valueOf(ChronoUnit.DAYS.between(date, day));
      ages.add(new Threshold.Frequency(age, inUse.nodes(List.of(release))));
    }
    return threshold.median(ages, nodes);
  }
}
