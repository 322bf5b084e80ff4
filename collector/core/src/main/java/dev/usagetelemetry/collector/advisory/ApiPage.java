package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An answer of OSV's API.
 *
 * @param name of its file
 * @param packages those that all its records have. The one that was asked for is among them
 */
record ApiPage(String name, Set<OsvPackage> packages, boolean isLast) {

  static ApiPage of(String name, List<OsvRecord> records, boolean isLast) {
    var common =
        new HashSet<>(records.isEmpty() ? List.<OsvPackage>of() : records.get(0).packages());
    records.forEach(each -> common.retainAll(new HashSet<>(each.packages())));
    return new ApiPage(name, common, isLast);
  }

  /** Those of some pages whose last page is not among them. */
  static Set<ApiPage> unfinished(List<ApiPage> pages) {
    var finished =
        pages.stream()
            .filter(ApiPage::isLast)
            .flatMap(page -> page.packages.stream())
            .collect(toSet());
    return pages.stream()
        .filter(page -> !page.isLast && page.packages.stream().noneMatch(finished::contains))
        .collect(toSet());
  }
}
