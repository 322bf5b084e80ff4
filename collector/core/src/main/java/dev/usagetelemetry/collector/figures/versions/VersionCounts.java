package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.days.DailyNodes;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Breakdown;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Headcount;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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

  private record Running(@Nullable String version, Headcount nodes) {}

  private final List<DailyNodes.Group> rows;
  private final DaySpan shown;
  private final Map<String, String> namesOfTexts = new HashMap<>();
  private final Product product;
  private final PublicationPolicy policy;
  private final List<String> names;
  private final Map<LocalDate, Breakdown> days;
  private final Map<LocalDate, Map<String, Headcount>> counts = new TreeMap<>();
  private final Map<String, Headcount> running = new TreeMap<>();
  private final Breakdown now;

  /** What messages say for each shown version: {@code v4.4.0} and {@code 4.4.0} are one. */
  private final Map<String, Set<String>> texts = new TreeMap<>();

  public VersionCounts(Reporters reporters) throws SQLException {
    this.product = reporters.product();
    this.policy = reporters.policy();
    this.shown = reporters.messages().shown();
    this.rows = reporters.daily().byVersion();
    for (var row : rows) {
      var version = row.value();
      var name = nameOf(version);
      counts
          .computeIfAbsent(row.day(), none -> new TreeMap<>())
          .merge(name, row.nodes(), Headcount::plus);
      if (version != null) {
        texts.computeIfAbsent(name, none -> new TreeSet<>()).add(version);
      }
    }
    for (var row :
        Records.of(
            Running.class,
            reporters.active().nodes(),
            "version, " + Headcount.sql("1"),
            "GROUP BY 1")) {
      running.merge(nameOf(row.version()), row.nodes(), Headcount::plus);
    }
    var threshold = policy.threshold();
    var named = named(running);
    var byDay = new TreeMap<LocalDate, Map<String, Headcount>>();
    counts.forEach((day, ofDay) -> byDay.put(day, group(ofDay, named)));
    this.days = threshold.breakdowns(byDay);
    // The owner of the fleet gets more bars than there are colors over time.
    var frequent = threshold.breakdown(running).labels().stream().limit(MOST_OF_OWN_FLEET).toList();
    this.now = on(shown.to()).next(group(running, threshold.hidesNothing() ? frequent : named));
    this.names = named.stream().filter(this::isShown).toList();
  }

  static boolean isVersion(String name) {
    return !name.equals(Grouping.OTHER) && !name.equals(Division.ABSENT);
  }

  /**
   * Those that most nodes run now, the latest ones, and then those of the past. They are in the
   * order of their nodes over all days, so that each keeps its place in the chart.
   */
  private List<String> named(Map<String, Headcount> current) {
    var sums = new HashMap<String, Headcount>();
    counts
        .values()
        .forEach(
            day -> day.forEach((version, nodes) -> sums.merge(version, nodes, Headcount::plus)));
    var ever = byFrequency(sums);
    var frequent = byFrequency(current);
    var latest =
        frequent.stream()
            .filter(
                name ->
                    isVersion(name)
                        && policy.threshold().count(current.getOrDefault(name, Headcount.NONE))
                            != null)
            .sorted(new VersionOrder().reversed())
            .limit(LATEST);
    var chosen =
        Stream.of(frequent.stream().limit(MOST_OF_A_DAY), latest, ever.stream())
            .flatMap(each -> each)
            .distinct()
            .limit(MOST_VERSIONS)
            .toList();
    return ever.stream().filter(chosen::contains).toList();
  }

  private List<String> byFrequency(Map<String, Headcount> nodes) {
    return nodes.entrySet().stream()
        .sorted(
            Map.Entry.<String, Headcount>comparingByValue(
                    Comparator.comparingLong(Headcount::count))
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .map(Map.Entry::getKey)
        .filter(
            name ->
                name.equals(Division.ABSENT)
                    || (isVersion(name) && policy.isFollowed(product.id(), name)))
        .toList();
  }

  private static Map<String, Headcount> group(Map<String, Headcount> counts, List<String> named) {
    var cells = new LinkedHashMap<String, Headcount>();
    counts.forEach(
        (version, nodes) ->
            cells.merge(
                named.contains(version) ? version : Grouping.OTHER, nodes, Headcount::plus));
    return cells;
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

  /** What is known about a version that is shown under this name. */
  Release release(String name) {
    return policy.release(product.id(), name);
  }

  /** The nodes of the active installations. */
  public Breakdown now() {
    return now;
  }

  /** The bar of {@link #now} that has what a message says. */
  public String barOf(@Nullable String version) {
    return now.labels().contains(nameOf(version)) ? nameOf(version) : Grouping.OTHER;
  }

  /** From the first to the last, with those on which no node reported. */
  public List<LocalDate> days() {
    return shown.dates();
  }

  /** Too exact to be shown. */
  public List<DailyNodes.Group> rows() {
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

  /** Divides the active nodes into these groups, the newest version first. */
  public Division division() {
    var named =
        now.labels().stream()
            .filter(VersionCounts::isVersion)
            .sorted(new VersionOrder().reversed());
    var groups =
        Stream.concat(named, Stream.of(Grouping.OTHER, Division.ABSENT))
            .map(name -> new Group(name, condition(name)));
    return Division.of("version", "Version", "", groups.toList(), now);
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
