package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.chart.Uncounted;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.ActiveInstallations.Among;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Partition;
import dev.usagetelemetry.collector.suppression.Partition.Group;
import dev.usagetelemetry.collector.suppression.Survey;
import dev.usagetelemetry.collector.suppression.Ternary;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the active installations run. A stack is a version of the product with the versions of its
 * components, and an installation has a stack if any of its nodes does. Questions name some stacks
 * by their places in {@link #all}.
 */
public final class Stacks {

  /** A mix is the set of the stacks of an installation. */
  private static final String SQL =
      """
      SELECT mix, short_day, version, parts, versions, sum(nodes), sum(weight), sum(max_weight)
      FROM (
        SELECT *, (sum(hash(version, parts, versions)) OVER (PARTITION BY _installation))::VARCHAR AS mix
        FROM (
          SELECT _installation, CASE WHEN _short_lived THEN day END, version, %s,
            count(*), max(_weight), max(_max_weight)
          FROM %s GROUP BY 1, 2, 3, 4, 5
        ) AS running(_installation, short_day, version, parts, versions, nodes, weight, max_weight))
      GROUP BY ALL ORDER BY 3, 4, 5, 1, 2
      """;

  /**
   * One stack.
   *
   * @param version of the product; null if a message has none
   * @param parts the product, and then its components and libraries
   */
  public record Stack(@Nullable String version, List<RunningVersion> parts) {}

  /**
   * The installations with one mix.
   *
   * @param shortLivedOn null for lasting ones
   */
  private record Mix(String id, @Nullable LocalDate shortLivedOn) {}

  private record Running(
      Mix mix, @Nullable String version, Components components, ActiveInstallations.Size size) {}

  private record Member(int stack, ActiveInstallations.Size size) {}

  private final String product;
  private final Threshold threshold;
  private final Completeness completeness;
  private final List<Stack> all = new ArrayList<>();
  private final Map<Mix, List<Member>> mixes = new LinkedHashMap<>();

  /** The stacks in each bar of the chart of versions, and what the bar shows in each unit. */
  private final Map<BitSet, Map<Among, Figure>> bars = new HashMap<>();

  /** Reads the stacks of the active nodes, or of the short-lived nodes that are not counted. */
  public Stacks(Reporters reporters, Products products, Relation nodes) throws SQLException {
    this.product = reporters.product().id();
    this.threshold = reporters.threshold();
    this.completeness = reporters.completeness();

    var columns = Components.columns(reporters.product(), nodes, reporters.lastGap());

    var places = new HashMap<Stack, Integer>();
    for (var row : Records.of(Running.class, nodes.derive(SQL.formatted(columns, nodes)))) {
      var stack =
          new Stack(row.version(), row.components().inside(product, row.version(), products));
      if (places.putIfAbsent(stack, all.size()) == null) {
        all.add(stack);
      }
      mixes
          .computeIfAbsent(row.mix(), none -> new ArrayList<>())
          .add(new Member(requireNonNull(places.get(stack)), row.size()));
    }
  }

  /**
   * Notes a bar of the chart of versions. A group that consists of whole bars needs no rounding.
   */
  public void addBar(Predicate<Stack> isInBar, Figure nodes, @Nullable Figure installations) {
    bars.put(
        where(isInBar),
        installations == null
            ? Map.of(Among.NODES, nodes)
            : Map.of(Among.NODES, nodes, Among.INSTALLATIONS, installations));
  }

  String product() {
    return product;
  }

  public List<Stack> all() {
    return all;
  }

  /** The places of some stacks. */
  public BitSet where(Predicate<Stack> condition) {
    var some = new BitSet();
    IntStream.range(0, all.size()).filter(at -> condition.test(all.get(at))).forEach(some::set);
    return some;
  }

  /** Asks a question of each stack. An installation gives the worst answer of its stacks. */
  public Survey survey(Among among, Function<Stack, Ternary> question) {
    return partition(among, question).survey(completeness);
  }

  Partition partition(Among among, Function<Stack, Ternary> question) {
    return threshold.partition(worstFirst(among, List.copyOf(byAnswer(question).values())));
  }

  /** Returns the places of the stacks that give each answer, the worst answer first. */
  NavigableMap<Ternary, BitSet> byAnswer(Function<Stack, Ternary> question) {
    var places = new TreeMap<Ternary, BitSet>();
    Stream.of(Ternary.values()).forEach(answer -> places.put(answer, new BitSet()));
    for (var at = 0; at < all.size(); at++) {
      requireNonNull(places.get(question.apply(all.get(at)))).set(at);
    }
    return places;
  }

  /**
   * Groups that have nobody twice. An installation is in the first group of which it has a stack.
   *
   * @param groups of stacks, none of which is in two
   */
  public List<Group> worstFirst(Among among, List<BitSet> groups) {
    var counted = new ArrayList<Group>();
    var worse = new BitSet();
    var before = Headcount.NONE;
    for (var stacks : groups) {
      worse.or(stacks);
      var soFar = count(among, worse, any -> true);
      var count = soFar.count() - before.count();
      var members =
          among == Among.INSTALLATIONS
              ? soFar.minus(before)
              : new Headcount(
                  count,
                  Math.min((double) count, count(among, stacks, any -> true).installations()),
                  soFar.minus(before).shares());
      counted.add(new Group(members, barsIn(stacks, among)));
      before = soFar;
    }
    return counted;
  }

  /** Those that have any of some stacks. */
  public Group group(Among among, BitSet stacks) {
    return new Group(count(among, stacks, any -> true), barsIn(stacks, among));
  }

  /** The short-lived ones that have any of some stacks, and none of some worse ones. */
  Headcount shortLived(Among among, BitSet stacks, BitSet worse) {
    var both = (BitSet) worse.clone();
    both.or(stacks);
    return count(among, both, Objects::nonNull).minus(count(among, worse, Objects::nonNull));
  }

  /**
   * Counts the short-lived installations that had a risk in a stack which no active installation
   * runs, on the day on which most did. These stacks must be those of the uncounted nodes.
   */
  public Optional<Uncounted> onlyOutside(Stacks active, Predicate<Stack> hasRisk) {
    var known = Set.copyOf(active.all);
    var stacks = where(hasRisk.and(stack -> !known.contains(stack)));
    return mixes.keySet().stream()
        .flatMap(mix -> Stream.ofNullable(mix.shortLivedOn()))
        .distinct()
        .map(day -> count(Among.INSTALLATIONS, stacks, day::equals))
        .max(Comparator.comparingLong(Headcount::count))
        .flatMap(group -> Uncounted.of(group, threshold));
  }

  private List<Figure> barsIn(BitSet stacks, Among among) {
    return bars.entrySet().stream()
        .filter(bar -> bar.getKey().stream().allMatch(stacks::get))
        .flatMap(bar -> Stream.ofNullable(bar.getValue().get(among)))
        .toList();
  }

  /**
   * Counts the nodes or installations with any of some stacks.
   *
   * @param days accepts the day of a short-lived installation, or null for a lasting one
   */
  private Headcount count(Among among, BitSet stacks, Predicate<@Nullable LocalDate> days) {
    var nodes = 0L;
    var atLeast = 0.0;
    var atMost = 0.0;
    var shares = 0.0;
    for (var mix : mixes.entrySet()) {
      var with = 0L;
      var inMix = 0L;
      for (var member : mix.getValue()) {
        with += stacks.get(member.stack()) ? member.size().nodes() : 0;
        inMix += member.size().nodes();
      }
      if (with > 0 && days.test(mix.getKey().shortLivedOn())) {
        // Each member of a mix repeats the mix's installations.
        var size = mix.getValue().get(0).size();
        nodes += with;
        atLeast += size.atLeast();
        atMost += size.atMost();
        shares += with == inMix ? size.atLeast() : 0;
      }
    }
    // One worker of a cluster is not nobody.
    return among == Among.NODES
        ? new Headcount(nodes, atLeast, shares)
        : new Headcount(Math.max(Long.signum(nodes), Math.round(atMost)), atLeast, atLeast);
  }
}
