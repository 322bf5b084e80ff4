package dev.usagetelemetry.collector.figures.services;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.FleetGaps;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.logic.Ternary;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Groups the nodes of all products into services by their labels (contributing/decisions/0038). */
public final class ServicesMaker {
  /** The largest number of rows in the table of services. More would slow down a browser. */
  private static final int MAX_ROWS = 5_000;

  private final PublicationPolicy policy;
  private final LocalDate today;
  private final FleetGaps gaps;
  private final ServiceRisks risks;
  private final List<Sighting> sightings = new ArrayList<>();
  private final Map<String, List<LocalDate>> thinByProduct = new HashMap<>();
  private long unread;

  /**
   * Creates a maker without any product.
   *
   * @param gaps those of all products, because a service may run any product
   */
  public ServicesMaker(
      Products products, PublicationPolicy policy, LocalDate today, FleetGaps gaps) {
    this.policy = policy;
    this.today = today;
    this.gaps = gaps;
    this.risks = new ServiceRisks(products, policy, today);
  }

  /** Adds the sightings of one product, and the recent days on which it lacks messages. */
  public void add(List<Sighting> own, List<LocalDate> thin) {
    own.forEach(each -> thinByProduct.put(each.product(), thin));
    sightings.addAll(own);
    unread += own.isEmpty() ? 0 : own.getFirst().ofProduct() - own.size();
  }

  /**
   * Returns the services of all added products, or null if service labels may not be shown.
   *
   * @param day the last finished day, or today if there is no other
   */
  public @Nullable Services make(LocalDate day) {
    if (!policy.withServices()) {
      return null;
    }
    var byLabel = new TreeMap<String, List<Sighting>>();
    var unlabeled = new ArrayList<Sighting>();
    for (var each : sightings) {
      if (each.service() != null && each.day().isAfter(day.minusDays(Messages.ACTIVE_DAYS))) {
        byLabel.computeIfAbsent(each.service(), _ -> new ArrayList<>()).add(each);
      } else if (each.service() == null && !each.day().isBefore(day)) {
        unlabeled.add(each);
      }
    }
    var labeled =
        byLabel.entrySet().stream().map(each -> service(each.getKey(), each.getValue())).toList();
    var all = new ArrayList<>(labeled);
    if (!unlabeled.isEmpty()) {
      all.add(risks.service(null, unlabeled, unseenSince(day, thinDays(unlabeled))));
    }
    all.sort(Comparator.comparing(Services.Service::risk, ServiceRisks.WORST_FIRST));
    var rows = all.stream().mapToLong(each -> each.stacks().size()).sum();
    var completeness =
        gaps.completenessSince(day.minusDays(Messages.ACTIVE_DAYS - 1L)).unless(unread > 0);
    return new Services(
        count(labeled.size()),
        answer(labeled, risk -> risk.verdict().isAffected(), completeness),
        answer(labeled, risk -> risk.support().hasEnded(), completeness),
        count(unlabeled.stream().mapToLong(Sighting::nodes).sum()),
        firstRows(all),
        count(unread + Math.max(0, rows - MAX_ROWS)));
  }

  /**
   * Assesses a service by the versions that it still runs. A process reports every 24 hours, so
   * versions are dropped if the service has a report that is at least 24 hours newer, or is from a
   * later day before today. A thin day drops no versions, because their report may be missing.
   */
  private Services.Service service(String name, List<Sighting> ofService) {
    var latest = Collections.max(ofService, Comparator.comparingLong(Sighting::from));
    var since =
        latest.day().isBefore(today)
            ? latest.day().toEpochDay() * Sighting.DAY
            : latest.from() - Sighting.DAY + 1;
    var thin = thinDays(ofService.stream().filter(each -> !hasMoved(each, ofService)).toList());
    var first = LocalDate.ofEpochDay(since / Sighting.DAY);
    while (thin.contains(first)) {
      first = first.minusDays(1);
      since = first.toEpochDay() * Sighting.DAY;
    }
    var start = since;
    return risks.service(
        name,
        ofService.stream().filter(each -> each.until() >= start).toList(),
        unseenSince(first, thin));
  }

  /**
   * Returns whether the service has moved from these nodes to a newer product, so that their
   * silence is no outage. A rollout may span midnight, but a longer overlap means side by side.
   */
  private boolean hasMoved(Sighting old, List<Sighting> ofService) {
    return ofService.stream()
        .filter(each -> each.firstDay().isAfter(old.firstDay()) && each.firstDay().isBefore(today))
        .filter(each -> !each.firstDay().isBefore(old.day().minusDays(1)))
        .anyMatch(each -> each.day().isAfter(old.day()));
  }

  private List<LocalDate> thinDays(List<Sighting> some) {
    return some.stream()
        .flatMap(each -> thinByProduct.getOrDefault(each.product(), List.of()).stream())
        .toList();
  }

  /**
   * Returns a placeholder for unknown software if {@code first} or a later day is unreadable or
   * thin. The only report of a running process may be among that day's missing messages.
   */
  private List<RunningVersion> unseenSince(LocalDate first, List<LocalDate> thin) {
    if (gaps.anyUnreadableSince(first)) {
      return List.of(RunningVersion.UNREADABLE);
    }
    return thin.stream().allMatch(first::isAfter) ? List.of() : List.of(RunningVersion.MISSING);
  }

  private static List<Services.Service> firstRows(List<Services.Service> all) {
    var listed = new ArrayList<Services.Service>();
    var room = MAX_ROWS;
    for (var each : all) {
      var stacks = each.stacks().stream().limit(room).toList();
      room -= stacks.size();
      if (!stacks.isEmpty()) {
        listed.add(new Services.Service(each.name(), each.risk(), stacks));
      }
    }
    return List.copyOf(listed);
  }

  private Services.RiskCounts answer(
      List<Services.Service> all,
      Function<Services.Risk, Ternary> question,
      Completeness completeness) {
    var each =
        all.stream().map(service -> Survey.unanimous(question.apply(service.risk()), count(1)));
    return Services.RiskCounts.of(Survey.sum(each.toList(), completeness));
  }

  private Figure count(long number) {
    return requireNonNull(policy.threshold().countOrZero(number));
  }
}
