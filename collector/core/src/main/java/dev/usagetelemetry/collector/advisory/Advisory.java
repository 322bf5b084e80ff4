package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One vulnerability of a product, from all records that describe it.
 *
 * @param id the best-known one: that of its CVE, if it has one
 * @param aliases all its other ids
 * @param packages the URLs of those of the product that its records name
 * @param score its highest CVSS base score, which orders equal severities; 0 if it has none
 * @param summary any text; may be empty
 * @param ranges the oldest first; none touches another
 * @param otherVersions that are listed as affected, and cannot be placed
 * @param unclear the versions that may be affected too, since a record could not be read there
 */
public record Advisory(
    String id,
    List<String> aliases,
    List<String> packages,
    Severity severity,
    double score,
    String summary,
    @Nullable LocalDate published,
    List<VersionRange> ranges,
    Set<String> otherVersions,
    List<VersionRange> unclear) {

  /** The latest first, and those without a date last. */
  public static final Comparator<Advisory> LATEST_FIRST =
      Comparator.comparing(
          (Advisory each) -> each.published == null ? LocalDate.MIN : each.published,
          Comparator.reverseOrder());

  public static final Comparator<Advisory> MOST_SEVERE_FIRST =
      Comparator.comparing(Advisory::severity)
          .thenComparingDouble(each -> -each.score)
          .thenComparing(LATEST_FIRST)
          .thenComparing(Advisory::id);

  /** The names of its packages without their groups, such as {@code kafka-clients}. */
  public List<String> artifacts() {
    return packages.stream()
        .map(url -> url.substring(url.lastIndexOf('/') + 1))
        .distinct()
        .toList();
  }

  /**
   * Adds the aliases and packages that this vulnerability has in another product. The versions stay
   * those of this product.
   */
  Advisory withNamesOf(Advisory other) {
    return new Advisory(
        id,
        Stream.concat(aliases.stream(), other.aliases.stream()).distinct().toList(),
        Stream.concat(packages.stream(), other.packages.stream()).distinct().toList(),
        severity,
        score,
        summary,
        published,
        ranges,
        otherVersions,
        unclear);
  }

  /** Whether it is known of every version if it is affected. */
  public boolean isComplete() {
    return unclear.isEmpty();
  }

  /** The versions that fix it, the oldest first. */
  public List<PlacedVersion> fixes() {
    return ranges.stream()
        .flatMap(range -> Stream.ofNullable(range.end()))
        .filter(end -> end.kind() == VersionRange.Kind.FIXED)
        .map(VersionRange.End::version)
        .toList();
  }
}
