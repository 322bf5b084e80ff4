package dev.usagetelemetry.collector.advisory;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.Products;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Tells whose a package is, by the URLs that the products, components and libraries name. */
final class Packages {

  private final Map<String, Set<String>> byUrl = new HashMap<>();

  /** For URLs that end with a star, by what is before it. */
  private final Map<String, Set<String>> byBeginning = new HashMap<>();

  private final Map<OsvPackage, Set<String>> found = new HashMap<>();
  private final Set<String> named = new HashSet<>();
  private final List<String> lacking = new ArrayList<>();
  private final List<String> coveredByMavenExport = new ArrayList<>();

  Packages(Products products) {
    var builtIn = products.profiles();
    for (var id : products.components().keySet()) {
      addPart(id, requireNonNull(builtIn.get(id)).packages());
      named.add(id);
    }
    products.libraries().forEach(library -> addPart(library.id(), library.packages()));
    for (var product : products.all()) {
      var stock = builtIn.get(product.profile().orElse(product.id()));
      if (!product.packages().isEmpty()) {
        add(product.id(), product.packages());
        named.add(product.id());
      } else if (stock != null) {
        // A schema of a built-in profile that an earlier release has written.
        add(product.id(), stock.packages());
      } else {
        lacking.add(product.id());
      }
    }
  }

  private void addPart(String id, List<String> urls) {
    add(id, urls);
    if (urls.stream().anyMatch(url -> url.toLowerCase(Locale.ROOT).startsWith("pkg:maven/"))) {
      coveredByMavenExport.add(id);
    }
  }

  private void add(String id, List<String> urls) {
    for (var url : urls) {
      (url.endsWith("*") ? byBeginning : byUrl)
          .computeIfAbsent(url.toLowerCase(Locale.ROOT).replace("*", ""), none -> new HashSet<>())
          .add(id);
    }
  }

  /** Whether a product's own schema names its packages. */
  boolean areNamedBy(String id) {
    return named.contains(id);
  }

  /** The products that the user has added, and that have no package. */
  List<String> lacking() {
    return lacking;
  }

  /**
   * Returns the components and libraries that are Maven packages. If a whole export has no record
   * of one, it has no known advisory. That does not hold for a server, even inside another server,
   * since its flaws may be filed under its distribution or its image.
   */
  List<String> coveredByMavenExport() {
    return coveredByMavenExport;
  }

  /** The ids of those that name a package. */
  Set<String> owners(OsvPackage of) {
    return found.computeIfAbsent(of, this::search);
  }

  private Set<String> search(OsvPackage of) {
    var owners = new HashSet<String>();
    for (var url : of.urls()) {
      owners.addAll(byUrl.getOrDefault(url, Set.of()));
      byBeginning.entrySet().stream()
          .filter(each -> url.startsWith(each.getKey()))
          .forEach(each -> owners.addAll(each.getValue()));
    }
    return Set.copyOf(owners);
  }
}
