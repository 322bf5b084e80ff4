package dev.usagetelemetry.collector.figures.versions;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Days;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.suppression.Breakdown;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How many nodes ran each version on each day. Everything that is shown about versions comes from
 * these groups, so that no chart reveals what another one hides.
 */
public final class VersionCounts {

  /** As many as the page has colors. */
  private static final int MOST_VERSIONS = 12;

  private static final int MOST_OF_A_DAY = 8;
  private static final int MOST_OF_OWN_FLEET = 50;

  /** The latest ones are shown even if only a few nodes run them yet. */
  private static final int LATEST = 3;

  /** For how many days a release is new. */
  private static final int NEW = 7;

  /** The nodes of a day whose messages have the same text for their version. */
  public record VersionOfDay(LocalDate day, @Nullable String version, long nodes)
      implements Days.Daily {}

  private final List<VersionOfDay> rows;
  private final DaySpan shown;
  private final Map<String, String> namesOfTexts = new HashMap<>();
  private final Product product;
  private final PublicationPolicy policy;
  private final List<String> names;
  private final Map<LocalDate, Breakdown> days = new TreeMap<>();
  private final NavigableMap<LocalDate, Map<String, Long>> counts = new TreeMap<>();

  /** What messages say for each shown version: {@code v4.4.0} and {@code 4.4.0} are one. */
  private final Map<String, Set<String>> texts = new TreeMap<>();

  public VersionCounts(StoredDays stored, Product product, PublicationPolicy policy)
      throws SQLException {
    this.product = product;
    this.policy = policy;
    this.shown = stored.shown();
    this.rows =
        stored
            .source()
            .daily(
                VersionOfDay.class,
                shown,
                "SELECT day, version, count(*) FROM messages GROUP BY 1, 2");
    for (var row : rows) {
      var version = row.version();
      var name = nameOf(version);
      counts
          .computeIfAbsent(row.day(), none -> new TreeMap<>())
          .merge(name, row.nodes(), Long::sum);
      if (version != null) {
        texts.computeIfAbsent(name, none -> new TreeSet<>()).add(version);
      }
    }
    var named = named(counts.getOrDefault(stored.span().to(), Map.of()));
    counts.forEach((day, ofDay) -> days.put(day, group(ofDay, named, policy.threshold())));
    this.names = named.stream().filter(this::isShown).collect(Collectors.toList());
  }

  static boolean isVersion(String name) {
    return !name.equals(Grouping.OTHER) && !name.equals(Division.ABSENT);
  }

  /**
   * Those that most nodes run now, the latest ones, and then those of the past. They are in the
   * order of their nodes over all days, so that each keeps its place in the chart.
   */
  private List<String> named(Map<String, Long> now) {
    var sums = new HashMap<String, Long>();
    counts
        .values()
        .forEach(day -> day.forEach((version, nodes) -> sums.merge(version, nodes, Long::sum)));
    var ever = byFrequency(sums);
    var running = byFrequency(now);
    var latest =
        running.stream()
            .filter(
                name ->
                    isVersion(name) && policy.threshold().count(now.getOrDefault(name, 0L)) != null)
            .sorted(new VersionOrder().reversed())
            .limit(LATEST);
    var chosen =
        Stream.of(running.stream().limit(MOST_OF_A_DAY), latest, ever.stream())
            .flatMap(each -> each)
            .distinct()
            .limit(MOST_VERSIONS)
            .toList();
    return ever.stream().filter(chosen::contains).toList();
  }

  private List<String> byFrequency(Map<String, Long> nodes) {
    return nodes.entrySet().stream()
        .sorted(
            Map.Entry.<String, Long>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .map(Map.Entry::getKey)
        .filter(
            name ->
                name.equals(Division.ABSENT)
                    || (isVersion(name) && policy.isFollowed(product.id(), name)))
        .toList();
  }

  private static Breakdown group(
      Map<String, Long> counts, List<String> named, Threshold threshold) {
    var cells = new LinkedHashMap<String, Long>();
    counts.forEach(
        (version, nodes) ->
            cells.merge(named.contains(version) ? version : Grouping.OTHER, nodes, Long::sum));
    return threshold.breakdown(cells);
  }

  private boolean isShown(String name) {
    return days.values().stream().anyMatch(groups -> groups.labels().contains(name));
  }

  /** The versions that are shown on any day, the most frequent first, "other" last. */
  List<String> names() {
    var all = new ArrayList<>(names);
    if (isShown(Grouping.OTHER)) {
      all.add(Grouping.OTHER);
    }
    return all;
  }

  /** The listed ones and those that are shown over time, the newest first. */
  List<Release> releases() {
    return Stream.concat(listed().stream().map(Release::version), inOrder().stream())
        .distinct()
        .sorted(new VersionOrder().reversed())
        .map(this::release)
        .toList();
  }

  /** The newest first. */
  List<Release> listed() {
    return policy.listed(product.id());
  }

  boolean isListed(String name) {
    return policy.isListed(product.id(), name);
  }

  /** Whether it is a preview that no list has. */
  boolean isSnapshot(String name) {
    return !isListed(name) && VersionOrder.isPreview(name);
  }

  /** What is known about a version that is shown under this name. */
  Release release(String name) {
    return policy.release(product.id(), name);
  }

  /** The groups for the charts of one day. The owner of the fleet gets more than over time. */
  Breakdown ofDay(LocalDate day) {
    if (!policy.threshold().isOwnFleet()) {
      return on(day);
    }
    var ofDay = counts.getOrDefault(day, Map.of());
    var frequent = policy.threshold().breakdown(ofDay).labels().stream().limit(MOST_OF_OWN_FLEET);
    return group(ofDay, frequent.toList(), policy.threshold());
  }

  /** From the first to the last, with those on which no node reported. */
  public List<LocalDate> days() {
    return shown.dates();
  }

  /** Too exact to be shown. */
  public List<VersionOfDay> rows() {
    return rows;
  }

  public Breakdown on(LocalDate day) {
    return days.getOrDefault(day, policy.threshold().breakdown(Map.of()));
  }

  /** The name for what a message says. */
  public String nameOf(@Nullable String version) {
    return version == null
        ? Division.ABSENT
        : namesOfTexts.computeIfAbsent(version, text -> policy.shownVersion(product.id(), text));
  }

  /**
   * Whether a node runs a release in its first days, as SQL. A snapshot is none, unless it is
   * listed.
   */
  String isNewOn(LocalDate day) {
    return releases().stream()
        .filter(release -> texts.containsKey(release.version()))
        .filter(release -> !isSnapshot(release.version()))
        .filter(release -> cameAfter(release, day.minusDays(NEW)))
        .map(release -> " OR " + condition(release.version()))
        .collect(Collectors.joining("", "false", ""));
  }

  /** Without a date, it came when it was first seen, unless it was there from the beginning. */
  private boolean cameAfter(Release release, LocalDate day) {
    if (release.date() != null) {
      return release.date().isAfter(day);
    }
    var until = day.isBefore(counts.firstKey()) ? counts.firstKey() : day;
    return counts.headMap(until, true).values().stream()
        .noneMatch(seen -> seen.containsKey(release.version()));
  }

  /** Divides nodes into these groups of versions. */
  public Division division(Breakdown versions) {
    var groups =
        versions.labels().stream()
            .map(name -> new Group(name, requireNonNull(versions.count(name)), condition(name)))
            .toList();
    return new Division("version", "Version", "", groups);
  }

  private String condition(String name) {
    if (name.equals(Grouping.OTHER)) {
      return "";
    }
    return texts.getOrDefault(name, Set.of()).stream()
        .map(DuckDb::quoteLiteral)
        .reduce((one, other) -> one + ", " + other)
        .map(list -> "version IN (" + list + ")")
        .orElse("version IS NULL");
  }

  /** The versions that any chart shows, the newest first. */
  public List<String> inOrder() {
    return names.stream()
        .filter(VersionCounts::isVersion)
        .sorted(new VersionOrder().reversed())
        .toList();
  }
}
