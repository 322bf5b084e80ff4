package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.ActiveInstallations.Among;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Records;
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
      SELECT mix, _counted, short_day, version, parts, versions, sum(nodes), sum(weight), sum(max_weight)
      FROM (
        SELECT *, (sum(hash(version, parts, versions)) OVER (PARTITION BY _installation))::VARCHAR AS mix
        FROM (
          SELECT _installation, _counted, CASE WHEN _short_lived THEN day END, version, %s,
            count(*), max(_weight), max(_max_weight)
          FROM %s GROUP BY 1, 2, 3, 4, 5, 6
        ) AS running(_installation, _counted, short_day, version, parts, versions, nodes, weight, max_weight))
      GROUP BY ALL ORDER BY 4, 5, 6, 1, 2, 3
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
  private record Mix(String id, boolean isCounted, @Nullable LocalDate shortLivedOn) {}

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

  public Stacks(Reporters reporters, Products products) throws SQLException {
    this.product = reporters.product().id();
    this.threshold = reporters.threshold();
    this.completeness = reporters.completeness();
    var nodes = reporters.active().withAllShortLived();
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
      var soFar = count(among, worse, true);
      var count = soFar.count() - before.count();
      var members =
          among == Among.INSTALLATIONS
              ? soFar.minus(before)
              : new Headcount(
                  count,
                  Math.min((double) count, count(among, stacks, true).installations()),
                  soFar.minus(before).shares());
      counted.add(new Group(members, barsIn(stacks, among)));
      before = soFar;
    }
    return counted;
  }

  /** Those that have any of some stacks. */
  public Group group(Among among, BitSet stacks) {
    return new Group(count(among, stacks, true), barsIn(stacks, among));
  }

  /** The short-lived ones that have any of some stacks, and none of some worse ones. */
  Headcount shortLived(Among among, BitSet stacks, BitSet worse) {
    var both = (BitSet) worse.clone();
    both.or(stacks);
    return count(among, both, false).minus(count(among, worse, false));
  }

  private List<Figure> barsIn(BitSet stacks, Among among) {
    return bars.entrySet().stream()
        .filter(bar -> bar.getKey().stream().allMatch(stacks::get))
        .flatMap(bar -> Stream.ofNullable(bar.getValue().get(among)))
        .toList();
  }

  /** Short-lived ones count with the day on which most of them had one of the stacks. */
  private Headcount count(Among among, BitSet stacks, boolean withLasting) {
    var lasting = new Sums();
    var counted = new Sums();
    var byDay = new TreeMap<LocalDate, Sums>();
    mixes.forEach(
        (mix, members) -> {
          var day = mix.shortLivedOn();
          if (mix.isCounted() && (day != null || withLasting)) {
            (day == null ? lasting : counted).add(members, stacks);
          }
          if (day != null) {
            byDay.computeIfAbsent(day, none -> new Sums()).add(members, stacks);
          }
        });
    var most =
        Stream.concat(Stream.of(counted), byDay.values().stream())
            .max(
                Comparator.comparingDouble(
                        (Sums each) -> among == Among.NODES ? (double) each.nodes : each.atMost)
                    .thenComparingLong(each -> each.nodes))
            .orElseThrow();
    var nodes = lasting.nodes + most.nodes;
    var atLeast = lasting.atLeast + most.atLeast;
    // One worker of a cluster is not nobody.
    return among == Among.NODES
        ? new Headcount(nodes, atLeast, lasting.shares + most.shares)
        : new Headcount(
            Math.max(Long.signum(nodes), Math.round(lasting.atMost + most.atMost)),
            atLeast,
            atLeast);
  }

  /** The nodes with some stacks, and their installations. */
  private static final class Sums {
    private long nodes;
    private double atLeast;
    private double atMost;
    private double shares;

    /** Each member of a mix repeats the mix's installations. */
    void add(List<Member> mix, BitSet stacks) {
      var with = 0L;
      var all = 0L;
      for (var member : mix) {
        with += stacks.get(member.stack()) ? member.size().nodes() : 0;
        all += member.size().nodes();
      }
      if (with > 0) {
        nodes += with;
        atLeast += mix.get(0).size().atLeast();
        atMost += mix.get(0).size().atMost();
        shares += with == all ? mix.get(0).size().atLeast() : 0;
      }
    }
  }
}
