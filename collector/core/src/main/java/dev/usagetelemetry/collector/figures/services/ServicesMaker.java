package dev.usagetelemetry.collector.figures.services;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.NodeRisk;
import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Figure;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the nodes of all products together by their labels (docs/decisions/0038). */
public final class ServicesMaker {
  /** A browser shows no more without a pause. */
  private static final int MOST_ROWS = 5_000;

  private static final List<Support> WORST_SUPPORT_FIRST =
      List.of(Support.ENDED, Support.UNKNOWN, Support.SUPPORTED);

  private static final Comparator<Services.Risk> WORST_FIRST =
      Comparator.comparing(Services.Risk::severity, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(risk -> WORST_SUPPORT_FIRST.indexOf(risk.support()))
          .thenComparing(
              Services.Risk::advisories, Comparator.nullsFirst(Comparator.reverseOrder()))
          .thenComparing(Services.Risk::nextEnd, Comparator.nullsLast(Comparator.naturalOrder()));

  private final Products products;
  private final PublicationPolicy policy;
  private final LocalDate today;
  private final List<Sighting> sightings = new ArrayList<>();

  /** Many services run the same parts. */
  private final Map<List<RunningVersion>, NodeRisk> risks = new HashMap<>();

  private final Map<String, String> names = new HashMap<>();
  private long unread;

  public ServicesMaker(Products products, PublicationPolicy policy, LocalDate today) {
    this.products = products;
    this.policy = policy;
    this.today = today;
  }

  /** Reads the labels of a product, if they may be shown. */
  public void add(Product product, Messages days) throws SQLException {
    if (policy.withServices()) {
      var own = Sighting.of(product, days);
      sightings.addAll(own);
      unread += own.isEmpty() ? 0 : own.get(0).ofProduct() - own.size();
    }
  }

  /**
   * Null unless labels may be shown.
   *
   * @param day the last one that is over, or today if there is no other
   */
  public @Nullable Services make(LocalDate day) {
    if (!policy.withServices()) {
      return null;
    }
    var byLabel = new TreeMap<String, List<Sighting>>();
    var unlabeled = new ArrayList<Sighting>();
    for (var each : sightings) {
      if (each.service() != null && each.day().isAfter(day.minusDays(Sighting.DAYS))) {
        byLabel.computeIfAbsent(each.service(), none -> new ArrayList<>()).add(each);
      } else if (each.service() == null && !each.day().isBefore(day)) {
        unlabeled.add(each);
      }
    }
    var labeled =
        byLabel.entrySet().stream()
            .map(each -> service(each.getKey(), running(each.getValue())))
            .toList();
    var all = new ArrayList<>(labeled);
    if (!unlabeled.isEmpty()) {
      all.add(service(null, unlabeled));
    }
    all.sort(Comparator.comparing(Services.Service::risk, WORST_FIRST));
    var rows = all.stream().mapToLong(each -> each.stacks().size()).sum();
    return new Services(
        count(labeled.size()),
        answer(labeled, risk -> risk.worst() != null, risk -> risk.advisories() == null),
        answer(
            labeled,
            risk -> risk.support() == Support.ENDED,
            risk -> risk.support() == Support.UNKNOWN),
        count(unlabeled.stream().mapToLong(Sighting::nodes).sum()),
        firstRows(all),
        count(unread + Math.max(0, rows - MOST_ROWS)));
  }

  /**
   * A process reports every 24 hours. So it is gone once its service has reported that much later,
   * or on a later day that is over.
   */
  private List<Sighting> running(List<Sighting> ofService) {
    var latest = Collections.max(ofService, Comparator.comparingLong(Sighting::from));
    var since =
        latest.day().isBefore(today)
            ? latest.day().toEpochDay() * Sighting.DAY
            : latest.from() - Sighting.DAY + 1;
    return ofService.stream().filter(each -> each.until() >= since).toList();
  }

  private static List<Services.Service> firstRows(List<Services.Service> all) {
    var listed = new ArrayList<Services.Service>();
    var room = MOST_ROWS;
    for (var each : all) {
      var stacks = each.stacks().stream().limit(room).toList();
      room -= stacks.size();
      if (!stacks.isEmpty()) {
        listed.add(new Services.Service(each.name(), each.risk(), stacks));
      }
    }
    return List.copyOf(listed);
  }

  private Services.Service service(@Nullable String name, List<Sighting> running) {
    var stacks =
        running.stream()
            .map(this::stack)
            .sorted(Comparator.comparing(Services.Stack::risk, WORST_FIRST));
    return new Services.Service(name, risk(running), stacks.toList());
  }

  private Services.Stack stack(Sighting nodes) {
    var risk = riskOf(nodes);
    var inside =
        risk.parts().stream()
            .skip(1)
            .collect(
                partitioningBy(part -> part.running().isReported(), mapping(this::part, toList())));
    return new Services.Stack(
        part(risk.parts().get(0)),
        requireNonNull(inside.get(true)),
        java(nodes),
        risk(List.of(nodes)),
        requireNonNull(inside.get(false)),
        risk.advisories(),
        Instant.ofEpochSecond(nodes.from()));
  }

  private Services.Part part(NodeRisk.Part part) {
    var id = part.running().id();
    return new Services.Part(
        Library.shortId(id),
        names.computeIfAbsent(id, products::nameOf),
        part.running().hasVersion() ? policy.shownVersion(id, part.running().version()) : null,
        part.support(),
        part.supportEnds(),
        part.verdict());
  }

  private Services.Part java(Sighting nodes) {
    var release = policy.release(ReleasedVersions.JAVA, requireNonNullElse(nodes.java(), ""));
    return new Services.Part(
        ReleasedVersions.JAVA,
        "Java",
        nodes.java(),
        release.supportOn(today),
        release.supportEnds(),
        Verdict.UNKNOWN);
  }

  /** As of today, since support also ends while a service is silent. */
  private NodeRisk riskOf(Sighting nodes) {
    return risks.computeIfAbsent(
        nodes.components().inside(nodes.product(), nodes.version()),
        parts -> policy.catalog().riskOf(parts, today));
  }

  private Services.Risk risk(List<Sighting> some) {
    var all = new NodeRisk(some.stream().flatMap(each -> riskOf(each).parts().stream()).toList());
    var javas = some.stream().map(this::java).toList();
    var advisories = all.advisories();
    var worst = advisories.stream().findFirst();
    return new Services.Risk(
        all.verdict() == Verdict.UNKNOWN ? null : count(advisories.size()),
        worst.map(Advisory::severity).orElse(null),
        worst.map(Advisory::id).orElse(null),
        javas.stream().map(Services.Part::support).reduce(all.support(), Support::and),
        Stream.concat(
                all.parts().stream().flatMap(part -> Stream.ofNullable(part.supportEnds())),
                javas.stream().flatMap(java -> Stream.ofNullable(java.supportEnds())))
            .filter(today::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(null));
  }

  private Services.Answer answer(
      List<Services.Service> all,
      Predicate<Services.Risk> isYes,
      Predicate<Services.Risk> isUnknown) {
    var yes = all.stream().map(Services.Service::risk).filter(isYes).count();
    var unknown = all.stream().map(Services.Service::risk).filter(isUnknown).count();
    return new Services.Answer(
        yes == 0 && (unknown > 0 || all.isEmpty()) ? null : count(yes),
        count(all.size() - yes - unknown),
        count(unknown));
  }

  private Figure count(long number) {
    return requireNonNull(policy.threshold().countOrZero(number));
  }
}
