package dev.usagetelemetry.collector.advisory;

import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One page of a response from OSV's API, as saved in a file.
 *
 * @param name the file's name
 * @param packages the packages that all records of the page have in common, which include the
 *     package that was queried
 */
record ApiPage(String name, Set<OsvPackage> packages, boolean isLast) {

  static ApiPage of(String name, List<OsvRecord> records, boolean isLast) {
    var common =
        new HashSet<>(records.isEmpty() ? List.<OsvPackage>of() : records.get(0).packages());
    records.forEach(each -> common.retainAll(new HashSet<>(each.packages())));
    return new ApiPage(name, common, isLast);
  }

  /**
   * Returns the saved pages of those OSV API queries whose last page is not in {@code pages}. Such
   * a query may lack records.
   */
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
