package dev.usagetelemetry.collector.figures.inventory;

import static dev.usagetelemetry.collector.figures.inventory.Inventory.UNRECOGNIZED;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.FleetGaps;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.inventory.Census.Alike;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Item;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Question;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.release.VersionOrder;
import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Combines the nodes of all products into one {@link Inventory}. */
public final class InventoryMaker {

  /** Sorts versions from the newest to the oldest. Words such as "unknown" come last. */
  private static final Comparator<String> NEWEST_FIRST = new VersionOrder().reversed();

  private static final Comparator<Item> ORDER =
      Comparator.comparing((Item item) -> UNRECOGNIZED.contains(item.product()))
          .thenComparing(Item::name, String.CASE_INSENSITIVE_ORDER)
          .thenComparing(Item::product)
          .thenComparing(Item::version, NEWEST_FIRST)
          .thenComparing(item -> Objects.toString(item.inside(), ""))
          .thenComparing(item -> Objects.toString(item.java(), ""), NEWEST_FIRST);

  private record Place(String product, @Nullable String inside, String version, String java) {}

  private final Products products;
  private final PublicationPolicy policy;
  private final RiskCounter answers;

  public InventoryMaker(Products products, PublicationPolicy policy) {
    this.products = products;
    this.policy = policy;
    this.answers = new RiskCounter(policy);
  }

  /**
   * Combines the products that reported today, or in the 7 days until the latest finished day of
   * any product. Returns null if there is none.
   */
  public @Nullable Inventory make(List<Census> all, LocalDate today, FleetGaps gaps) {
    var day =
        all.stream()
            .map(Census::day)
            .filter(today::isAfter)
            .max(LocalDate::compareTo)
            .orElse(today);
    var current =
        all.stream()
            .filter(census -> census.day().isAfter(day.minusDays(Messages.ACTIVE_DAYS)))
            .toList();
    if (current.isEmpty()) {
      return null;
    }
    // Support is judged as of yesterday or today, even if the latest messages are older.
    var present = day.isBefore(today) ? today.minusDays(1) : today;
    var unrecognized =
        nodes(current.stream().filter(census -> UNRECOGNIZED.contains(census.product().id())));
    return new Inventory(
        day,
        nodes(current.stream()),
        unrecognized.isZero() ? null : unrecognized,
        answers(current, present, gaps.completenessSince(day.minusDays(Messages.ACTIVE_DAYS - 1L))),
        current.stream().flatMap(census -> items(census, present)).sorted(ORDER).toList(),
        java(current, present));
  }

  /**
   * Returns the counts for each risk, except one that applies to no node, such as vulnerabilities
   * if no advisories were given.
   */
  private List<Inventory.RiskCounts> answers(
      List<Census> all, LocalDate day, Completeness completeness) {
    var asked = new ArrayList<Inventory.RiskCounts>();
    for (var question : Question.values()) {
      var survey =
          Survey.sum(
              all.stream().map(census -> answers.to(question, census, day)).toList(), completeness);
      if (!survey.isEmpty()) {
        asked.add(Inventory.RiskCounts.of(question, survey));
      }
    }
    return asked;
  }

  private Figure nodes(Stream<Census> some) {
    return policy.threshold().total(some.map(Census::nodes).toList());
  }

  private Figure total(List<Alike> some) {
    return policy.threshold().total(some.stream().map(Alike::nodes).toList());
  }

  private Stream<Item> items(Census census, LocalDate day) {
    var id = census.product().id();
    var places = new HashMap<Place, List<Alike>>();
    for (var alike : census.active()) {
      var own = new Place(id, null, alike.version(), alike.java());
      places.computeIfAbsent(own, _ -> new ArrayList<>()).add(alike);
      alike.components().stream()
          .filter(RunningVersion::isReported)
          .map(part -> new Place(part.id(), id, shownVersion(part), alike.java()))
          .distinct()
          .forEach(place -> places.computeIfAbsent(place, _ -> new ArrayList<>()).add(alike));
    }

    return places.entrySet().stream()
        .map(each -> {
          var security = census.survey(each.getValue(), Alike::insecure);
          return item(
              each.getKey(),
              each.getValue(),
              census.besideReplaced(security, Alike::insecure),
              day);
        });
  }

  private String shownVersion(RunningVersion part) {
    return part.hasVersion() ? policy.shownVersion(part.id(), part.version()) : Inventory.UNKNOWN;
  }

  private Item item(Place place, List<Alike> nodes, Survey security, LocalDate day) {
    var hasSecurity = place.inside() == null;
    var release = policy.release(place.product(), place.version());
    return new Item(
        Library.shortId(place.product()),
        products.nameOf(place.product()),
        place.inside(),
        place.version(),
        place.java(),
        total(nodes),
        hasSecurity ? security.yes().count() : null,
        hasSecurity ? security.unknown().count() : null,
        release.supportOn(day),
        release.supportEnds());
  }

  private List<Inventory.Java> java(List<Census> all, LocalDate day) {
    var byRelease = new TreeMap<String, List<Alike>>(NEWEST_FIRST);
    all.stream()
        .flatMap(census -> census.active().stream())
        .forEach(each -> byRelease.computeIfAbsent(each.java(), _ -> new ArrayList<>()).add(each));
    var rows = new ArrayList<Inventory.Java>();
    byRelease.forEach((java, nodes) -> {
      var release = policy.release(ReleasedVersions.JAVA, java);
      rows.add(
          new Inventory.Java(java, total(nodes), release.supportOn(day), release.supportEnds()));
    });
    return rows;
  }
}
