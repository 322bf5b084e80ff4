package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.advisory.OsvRecord.Affected;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The known vulnerabilities of products. */
public final class Advisories {

  /** Of no product. */
  public static final Advisories NONE = new Advisories(Map.of());

  private static final Comparator<Advisory> MOST_SEVERE_FIRST =
      Comparator.comparing(Advisory::severity)
          .thenComparing(Advisory.LATEST_FIRST)
          .thenComparing(Advisory::id);

  /**
   * Where the records of a product are.
   *
   * @param product its id or its name
   * @param path a file or a folder
   */
  public record Source(String product, Path path) {}

  private final Map<String, List<Advisory>> byProduct;

  private Advisories(Map<String, List<Advisory>> byProduct) {
    this.byProduct = byProduct;
  }

  /**
   * Reads them.
   *
   * @param now records that are withdrawn by then do not count
   * @throws IOException with one line that names the cause
   */
  public static Advisories in(
      List<Source> sources, Products products, Instant now, Consumer<String> warnings)
      throws IOException {
    var records = new TreeMap<String, Map<String, OsvRecord>>();
    for (var source : sources) {
      var product = products.named(source.product()).id();
      var byId = records.computeIfAbsent(product, none -> new TreeMap<>());
      for (var each : OsvFiles.read(source.path(), warnings)) {
        byId.merge(each.id(), each, Advisories::newer);
      }
    }
    var byProduct = new HashMap<String, List<Advisory>>();
    for (var each : records.entrySet()) {
      var current =
          each.getValue().values().stream()
              .filter(one -> one.withdrawn() == null || one.withdrawn().isAfter(now))
              .toList();
      byProduct.put(each.getKey(), merged(products.named(each.getKey()), current, warnings));
    }
    return new Advisories(byProduct);
  }

  private static OsvRecord newer(OsvRecord first, OsvRecord second) {
    return first.modified().isAfter(second.modified()) ? first : second;
  }

  private static List<Advisory> merged(
      Product product, List<OsvRecord> records, Consumer<String> warnings) throws IOException {
    var counts = Packages.of(product, records, warnings);
    var all = new ArrayList<Advisory>();
    for (var group : Aliases.groups(records)) {
      var affected = group.stream().flatMap(each -> each.affected().stream()).toList();
      if (affected.isEmpty() || affected.stream().anyMatch(counts)) {
        all.add(advisory(group, counts));
      }
    }
    all.sort(MOST_SEVERE_FIRST);
    var unclear = all.stream().filter(each -> !each.isComplete()).map(Advisory::id).toList();
    if (!unclear.isEmpty()) {
      warnings.accept(
          ("No version of %s counts as unaffected, since these advisories do not say which releases"
                  + " they affect: %s%s")
              .formatted(
                  product.id(),
                  unclear.stream().limit(5).collect(Collectors.joining(", ")),
                  unclear.size() > 5 ? " and more" : ""));
    }
    return List.copyOf(all);
  }

  /** If one record tells all affected versions, another one may have only commits. */
  private static Advisory advisory(List<OsvRecord> group, Predicate<Affected> counts) {
    var severity = Severity.UNKNOWN;
    var isComplete = false;
    var affected = new ArrayList<Affected>();
    for (var each : group) {
      var own = each.affected().stream().filter(counts).toList();
      var scored = own.stream().map(Affected::scored).reduce(each.scored(), Severity::orWorse);
      severity = severity.orWorse(each.rated() == Severity.UNKNOWN ? scored : each.rated());
      isComplete |= !own.isEmpty() && own.stream().allMatch(Affected::isComplete);
      affected.addAll(own);
    }
    return new Advisory(
        Aliases.bestKnown(group),
        severity,
        group.stream()
            .map(OsvRecord::summary)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse(""),
        group.stream()
            .flatMap(each -> Stream.ofNullable(each.published()))
            .sorted()
            .findFirst()
            .orElse(null),
        VersionRange.joined(affected.stream().flatMap(each -> each.ranges().stream()).toList()),
        affected.stream()
            .flatMap(each -> each.otherVersions().stream())
            .collect(Collectors.toUnmodifiableSet()),
        isComplete);
  }

  /** Those of a product, the most severe first, and then the latest; empty if nothing was given. */
  public Optional<List<Advisory>> of(String product) {
    return Optional.ofNullable(byProduct.get(product));
  }
}
