package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Findings;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Statement;
import dev.usagetelemetry.collector.figures.exposure.Exposure.Group;
import dev.usagetelemetry.collector.figures.exposure.Exposure.OfAdvisory;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.population.ActiveInstallations.Among;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Partition;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the installations that run an affected version or component, each once. */
public final class ExposureMaker {

  /**
   * The product, a component or a library.
   *
   * @param stacks their positions, by its version in them
   */
  private record Part(String name, Findings findings, Map<String, List<Integer>> stacks) {

    BitSet stacks(Stream<String> versions) {
      var all = new BitSet();
      versions.forEach(version -> requireNonNull(stacks.get(version)).forEach(all::set));
      return all;
    }

    /** The stacks in which it could be checked, or those in which it could not. */
    BitSet stacks(boolean isChecked) {
      return stacks(
          stacks.keySet().stream()
              .filter(version -> isChecked == (findings.verdict(version) != Verdict.UNKNOWN)));
    }
  }

  private record Hit(Part part, Advisory advisory) {
    BitSet stacks() {
      return part.stacks(part.findings.affectedBy(advisory));
    }
  }

  private final Stacks stacks;
  private final Map<String, Part> parts;
  private final Threshold threshold;
  private final Among among;

  /** The positions of the stacks. */
  private final Map<Verdict, BitSet> byState = new EnumMap<>(Verdict.class);

  private final Map<Severity, BitSet> bySeverity = new EnumMap<>(Severity.class);

  private boolean isAllChecked;

  private ExposureMaker(Stacks stacks, Map<String, Part> parts, Reporters reporters) {
    this.stacks = stacks;
    this.parts = parts;
    this.threshold = reporters.threshold();
    this.among = reporters.active().among();
    this.isAllChecked = !reporters.lacksSome();
    Stream.of(Verdict.values()).forEach(state -> byState.put(state, new BitSet()));
    Stream.of(Severity.values()).forEach(severity -> bySeverity.put(severity, new BitSet()));
    IntStream.range(0, stacks.all().size()).forEach(this::classify);
  }

  /** Empty if no advisories were given at all. */
  public static Optional<ExposureMaker> of(Stacks stacks, Reporters reporters, Products products) {
    var advisories = reporters.policy().advisories();
    if (!advisories.areGiven()) {
      return Optional.empty();
    }
    var positions = new HashMap<String, Map<String, List<Integer>>>();
    for (var at = 0; at < stacks.all().size(); at++) {
      for (var part : stacks.all().get(at).parts()) {
        positions
            .computeIfAbsent(part.id(), none -> new HashMap<>())
            .computeIfAbsent(part.version(), none -> new ArrayList<>())
            .add(at);
      }
    }
    var parts = new TreeMap<String, Part>();
    positions.forEach(
        (id, own) ->
            parts.put(
                id,
                new Part(products.nameOf(id), new Findings(advisories, id, own.keySet()), own)));
    return Optional.of(new ExposureMaker(stacks, parts, reporters));
  }

  private void classify(int stack) {
    var state = Verdict.UNAFFECTED;
    var severities = EnumSet.noneOf(Severity.class);
    for (var part : stacks.all().get(stack).parts()) {
      var findings = requireNonNull(parts.get(part.id())).findings;
      var verdict = findings.verdict(part.version());
      state = state.and(verdict);
      isAllChecked &= verdict != Verdict.UNKNOWN;
      findings.worst(part.version()).ifPresent(severities::add);
    }
    requireNonNull(byState.get(state)).set(stack);
    severities.stream().findFirst().map(bySeverity::get).ifPresent(group -> group.set(stack));
  }

  /** The exposure in nodes, for all products together. */
  public Risk nodes() {
    return new Risk(threshold.partition(stacks.worstFirst(Among.NODES, states())));
  }

  /** In the order of a {@link Risk}. */
  private List<BitSet> states() {
    return Stream.of(Verdict.AFFECTED, Verdict.UNKNOWN, Verdict.UNAFFECTED)
        .map(state -> requireNonNull(byState.get(state)))
        .toList();
  }

  public Exposure exposure() {
    var stacksByState = states();
    var stacksBySeverity = List.copyOf(bySeverity.values());
    var states = threshold.partition(stacks.worstFirst(among, stacksByState));
    var severities = states.divide(Risk.YES, stacks.worstFirst(among, stacksBySeverity));
    var groups = new ArrayList<Group>();
    groups.add(group(Verdict.AFFECTED, null, states, stacksByState, Risk.YES));
    for (var severity : Severity.values()) {
      groups.add(
          group(Verdict.AFFECTED, severity, severities, stacksBySeverity, groups.size() - 1));
    }
    groups.add(group(Verdict.UNAFFECTED, null, states, stacksByState, Risk.NO));
    groups.add(group(Verdict.UNKNOWN, null, states, stacksByState, Risk.UNKNOWN));
    var listed =
        hitsById().stream()
            .flatMap(hits -> row(hits, states, severities).stream())
            .limit(Exposure.MOST_LISTED)
            .toList();
    return new Exposure(among.word(), List.copyOf(groups), listed, names(true), names(false));
  }

  /** The product comes first. Anybody can post a component, so only known ones are named. */
  private List<String> names(boolean isChecked) {
    return parts.entrySet().stream()
        .sorted(Comparator.comparing(part -> !part.getKey().equals(stacks.product())))
        .filter(
            part ->
                threshold.hidesNothing()
                    || !part.getValue().name.equals(part.getKey())
                    || part.getKey().equals(stacks.product()))
        .map(Map.Entry::getValue)
        .filter(
            part -> threshold.count(stacks.group(among, part.stacks(isChecked)).members()) != null)
        .map(Part::name)
        .toList();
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
  public Optional<Headline> headline() {
    return Optional.of(threshold.partition(stacks.worstFirst(among, states())).get(Risk.YES))
        .filter(share -> !share.isNobody())
        .map(
            share ->
                Headline.of(
                    Exposure.HEADLINE, share, among, "run a version with a known vulnerability"));
  }

  public List<Statement> statements() {
    var states = threshold.partition(stacks.worstFirst(among, states()));
    return List.of(
        new Statement(
            Statement.Kind.EXPOSED,
            states.get(Risk.YES),
            among.word(),
            "with a known vulnerability"),
        new Statement(
            Statement.Kind.NOT_CHECKED,
            states.get(Risk.UNKNOWN),
            among.word(),
            "not fully checked for vulnerabilities"));
  }

  private Group group(
      Verdict state,
      @Nullable Severity severity,
      Partition groups,
      List<BitSet> worstFirst,
      int place) {
    var counted = groups.get(place);
    var share =
        state == Verdict.AFFECTED && counted.isNobody() && !isAllChecked
            ? counted.asUnknown()
            : counted;
    var worse = new BitSet();
    worstFirst.subList(0, place).forEach(worse::or);
    return new Group(
        state,
        severity,
        share.count(),
        share.percent(),
        share.percentAtMost(),
        share.fewerThan(),
        threshold.roundedPartOf(share, stacks.shortLived(among, worstFirst.get(place), worse)));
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
      if (threshold.count(stacks.group(among, own).members()) != null) {
        shown.add(hit);
      }
    }
    // An advisory that makes up the worst severity has that group's figures, however they are
    // rounded.
    var worstGroup = bySeverity.values().stream().filter(each -> !each.isEmpty()).findFirst();
    var share =
        worstGroup.filter(some::equals).isPresent()
            ? severities.get(List.copyOf(bySeverity.values()).indexOf(some))
            : states.within(Risk.YES, stacks.group(among, some));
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
            share.percentAtMost(),
            shown.stream().map(ExposureMaker::fixes).collect(joining("; ")),
            worst.summary(),
            shown.stream().map(hit -> hit.part.name).collect(joining("; ")),
            shown.stream().flatMap(hit -> hit.advisory.aliases().stream()).distinct().toList(),
            shown.stream().flatMap(hit -> hit.advisory.artifacts().stream()).distinct().toList()));
  }

  private static String fixes(Hit hit) {
    return hit.advisory.fixes().stream().map(String::valueOf).collect(joining(", "));
  }
}
