package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Findings;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.exposure.Exposure.Group;
import dev.usagetelemetry.collector.figures.exposure.Exposure.OfAdvisory;
import dev.usagetelemetry.collector.figures.exposure.Stack.Some;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Partition;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the installations that run an affected version or component, each once. */
public final class ExposureMaker {

  private static final int MOST_LISTED = 200;

  /**
   * The product, or a component whose advisories were given.
   *
   * @param stacks their positions, by its version in them
   */
  private record Part(String name, Findings findings, Map<String, List<Integer>> stacks) {}

  private record Hit(Part part, Advisory advisory) {
    BitSet stacks() {
      var all = new BitSet();
      part.findings
          .affectedBy(advisory)
          .forEach(version -> requireNonNull(part.stacks.get(version)).forEach(all::set));
      return all;
    }
  }

  private final List<Stack> stacks;
  private final Map<String, Part> parts;
  private final Threshold threshold;
  private final boolean areInstallations;

  /** The positions of the stacks. */
  private final Map<Verdict, BitSet> byState = new EnumMap<>(Verdict.class);

  private final Map<Severity, BitSet> bySeverity = new EnumMap<>(Severity.class);

  private ExposureMaker(List<Stack> stacks, Map<String, Part> parts, Threshold threshold) {
    this.stacks = stacks;
    this.parts = parts;
    this.threshold = threshold;
    var installations = stacks.stream().mapToDouble(each -> each.all().installations()).sum();
    this.areInstallations = threshold.nonZeroCount(Math.round(installations)) != null;
    Stream.of(Verdict.values()).forEach(state -> byState.put(state, new BitSet()));
    Stream.of(Severity.values()).forEach(severity -> bySeverity.put(severity, new BitSet()));
    IntStream.range(0, stacks.size()).forEach(this::classify);
  }

  /** Empty if no advisories were given for the product, nor for any of its components. */
  public static Optional<ExposureMaker> of(
      Stacks stacks, Advisories advisories, Products products, Threshold threshold) {
    var positions = new HashMap<String, Map<String, List<Integer>>>();
    for (var at = 0; at < stacks.all().size(); at++) {
      for (var part : stacks.all().get(at).versions().entrySet()) {
        if (part.getKey().equals(stacks.product()) || advisories.of(part.getKey()).isPresent()) {
          positions
              .computeIfAbsent(part.getKey(), none -> new HashMap<>())
              .computeIfAbsent(part.getValue(), none -> new ArrayList<>())
              .add(at);
        }
      }
    }
    var parts = new TreeMap<String, Part>();
    positions.forEach(
        (id, own) ->
            parts.put(
                id,
                new Part(products.nameOf(id), new Findings(advisories, id, own.keySet()), own)));
    return parts.keySet().stream().anyMatch(id -> advisories.of(id).isPresent())
        ? Optional.of(new ExposureMaker(stacks.all(), parts, threshold))
        : Optional.empty();
  }

  private void classify(int stack) {
    var state = Verdict.UNAFFECTED;
    var severities = EnumSet.noneOf(Severity.class);
    for (var version : stacks.get(stack).versions().entrySet()) {
      var part = parts.get(version.getKey());
      if (part != null) {
        state = state.and(part.findings.verdict(version.getValue()));
        part.findings.worst(version.getValue()).ifPresent(severities::add);
      }
    }
    requireNonNull(byState.get(state)).set(stack);
    severities.stream().findFirst().map(bySeverity::get).ifPresent(group -> group.set(stack));
  }

  /** The same in nodes, for all products together. */
  public Shares nodes() {
    return Shares.of(
        threshold.partition(
            byState.values().stream().map(some -> sum(some, Stack::all).nodes()).toList()));
  }

  public Exposure exposure() {
    var states = threshold.partition(counts(byState.values()));
    var severities = states.divide(0, counts(bySeverity.values()));
    var groups = new ArrayList<Group>();
    byState.forEach(
        (state, some) -> groups.add(group(state, null, states.get(groups.size()), some)));
    var affected = new ArrayList<Group>();
    bySeverity.forEach(
        (severity, some) ->
            affected.add(group(Verdict.AFFECTED, severity, severities.get(affected.size()), some)));
    groups.addAll(1, affected);
    var listed =
        hitsById().stream()
            .flatMap(hits -> row(hits, states, severities).stream())
            .limit(MOST_LISTED)
            .toList();
    return new Exposure(areInstallations ? "installations" : "nodes", List.copyOf(groups), listed);
  }

  /** One vulnerability may be in several parts, as that of a protocol is. The most severe first. */
  private Collection<List<Hit>> hitsById() {
    return parts.values().stream()
        .flatMap(part -> part.findings.advisories().stream().map(each -> new Hit(part, each)))
        .sorted(Comparator.comparing(Hit::advisory, Advisory.MOST_SEVERE_FIRST))
        .collect(groupingBy(hit -> hit.advisory.id(), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** None if nobody is affected: that may be only because no version is known. */
  public static Optional<Headline> headline(Exposure exposure) {
    var affected = exposure.groups().get(0);
    return Optional.of(new Proportion(affected.count(), affected.percent(), affected.fewerThan()))
        .filter(share -> !share.isNobody())
        .map(
            share ->
                Headline.of(Exposure.HEADLINE, share, "run a version with a known vulnerability"));
  }

  private Group group(Verdict state, @Nullable Severity severity, Proportion share, BitSet some) {
    return new Group(
        state,
        severity,
        share.count(),
        share.percent(),
        share.fewerThan(),
        threshold.roundedPartOf(share, count(some, Stack::shortLived)));
  }

  /**
   * To list an advisory with a hidden count would tell that somebody runs one of its versions. So
   * would the name of a component in which it affects only a few.
   */
  private Optional<OfAdvisory> row(List<Hit> hits, Partition states, Partition severities) {
    var some = new BitSet();
    var shown = new ArrayList<Hit>();
    for (var hit : hits) {
      var own = hit.stacks();
      some.or(own);
      if (threshold.nonZeroCount(count(own, Stack::all)) != null) {
        shown.add(hit);
      }
    }
    var same = List.copyOf(bySeverity.values()).indexOf(some);
    var share = same < 0 ? states.within(0, count(some, Stack::all)) : severities.get(same);
    var count = share.count();
    var percent = share.percent();
    if (shown.isEmpty() || count == null || percent == null) {
      return Optional.empty();
    }
    var worst = shown.get(0).advisory;
    return Optional.of(
        new OfAdvisory(
            worst.id(),
            worst.severity(),
            count,
            percent,
            shown.stream().map(ExposureMaker::fixes).collect(joining("; ")),
            worst.summary(),
            shown.stream().map(hit -> hit.part.name).collect(joining("; "))));
  }

  private static String fixes(Hit hit) {
    return hit.advisory.fixes().stream().map(String::valueOf).collect(joining(", "));
  }

  private List<Long> counts(Collection<BitSet> groups) {
    return groups.stream().map(some -> count(some, Stack::all)).toList();
  }

  private Some sum(BitSet some, Function<Stack, Some> which) {
    return some.stream().mapToObj(stacks::get).map(which).reduce(Some.NONE, Some::plus);
  }

  private long count(BitSet some, Function<Stack, Some> which) {
    var sum = sum(some, which);
    // One node of a cluster is not nobody, and no estimate may lift a few nodes over the threshold.
    return areInstallations
        ? Math.min(sum.nodes(), Math.max(1, Math.round(sum.installations())))
        : sum.nodes();
  }
}
