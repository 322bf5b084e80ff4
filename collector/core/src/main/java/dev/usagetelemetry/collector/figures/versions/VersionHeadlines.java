package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How many nodes run the latest versions, and how old versions are. */
public final class VersionHeadlines {

  private static final int LATEST = 3;

  private final VersionCounts versions;
  private final VersionsInUse charted;
  private final PublicationPolicy policy;

  /**
   * Counts nothing yet.
   *
   * @param charted the nodes in the chart of versions, with which the headlines have to agree
   */
  public VersionHeadlines(VersionCounts versions, VersionsInUse charted, PublicationPolicy policy) {
    this.versions = versions;
    this.charted = charted;
    this.policy = policy;
  }

  /** Says "nobody" or "all" only if it holds for {@code everybody} who reported on that day. */
  public List<Headline> headlines(VersionsInUse everybody) {
    var headlines = new ArrayList<Headline>();
    var latest = latest();
    if (!latest.isEmpty()) {
      var some = charted.having(latest::contains);
      var among = some.isEmpty() || some.equals(charted.exact()) ? everybody : charted;
      var words =
          policy.versions() == null
              ? "run one of the three highest versions on this page: "
              : "run one of the latest three versions: ";
      headlines.add(
          Headline.of("versions.latest", among.share(latest::contains), words + Words.or(latest)));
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
    return headlines;
  }

  /**
   * Only a list of exact versions tells which are the latest. Without one, a vendor's users come
   * close, but the fleet of one organization may be years behind.
   */
  private List<String> latest() {
    var hasList = policy.versions() != null;
    if (hasList ? !listIsCurrent() : policy.threshold().isOwnFleet()) {
      return List.of();
    }
    var known =
        released(
            hasList
                ? versions.listed()
                : versions.releases().stream()
                    .filter(each -> charted.exact().containsKey(each.version()))
                    .toList());
    return known.size() > LATEST
        ? known.stream().limit(LATEST).map(Release::version).toList()
        : List.of();
  }

  /** Without candidates, and without those that are only planned. */
  private List<Release> released(List<Release> all) {
    return all.stream()
        .filter(each -> !VersionOrder.isPreview(each.version()))
        .filter(each -> each.date() == null || !each.date().isAfter(charted.day()))
        .toList();
  }

  /**
   * No version in the chart is unlisted and newer than one of the latest three, as 9.4.53 is than
   * 9.4.
   */
  private boolean listIsCurrent() {
    var latest = released(versions.listed()).stream().limit(LATEST).map(Release::version).toList();
    var order = new VersionOrder();
    return charted.groups().labels().stream()
        .filter(VersionCounts::isVersion)
        .filter(name -> !versions.isListed(name) && !VersionOrder.isPreview(name))
        .noneMatch(name -> latest.stream().anyMatch(listed -> order.compare(name, listed) > 0));
  }

  /** Half of the nodes run a version that is at most this old; null if too few have a date. */
  private @Nullable Figure medianAge() {
    // A patch of an old line may be younger than a higher version.
    var byAge = new TreeMap<Long, Long>();
    for (var release : versions.listed()) {
      var date = release.date();
      if (date != null) {
        byAge.merge(
            Math.max(0, ChronoUnit.DAYS.between(date, charted.day())),
            charted.exact().getOrDefault(release.version(), 0L),
            Long::sum);
      }
    }
    var ages =
        byAge.entrySet().stream()
            .map(each -> new Threshold.Frequency(each.getKey(), each.getValue()))
            .toList();
    return policy.threshold().median(ages, charted.nodes());
  }
}
