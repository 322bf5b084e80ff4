package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One vulnerability of a product, merged from all OSV records that describe it.
 *
 * @param id the best-known id, which is the CVE id if there is one
 * @param aliases all other ids
 * @param packages the package URLs of the product that the records name
 * @param score the highest CVSS base score, which orders equal severities; 0 if there is none
 * @param summary free text, which may be empty
 * @param link the URL of a web page about it; empty if none is known
 * @param ranges the affected versions, as disjoint ranges, oldest first
 * @param otherVersions versions that are listed as affected, but that the ranges cannot decide:
 *     those that cannot be ordered, and those that look shortened, such as 5.1
 * @param unclear the versions that may also be affected, because a record is unreadable for them
 */
public record Advisory(
    String id,
    List<String> aliases,
    List<String> packages,
    Severity severity,
    double score,
    String summary,
    String link,
    @Nullable LocalDate published,
    List<VersionRange> ranges,
    Set<String> otherVersions,
    List<VersionRange> unclear) {

  public static final Comparator<Advisory> LATEST_FIRST =
      Comparator.comparing(
          (Advisory each) -> each.published == null ? LocalDate.MIN : each.published,
          Comparator.reverseOrder());

  public static final Comparator<Advisory> MOST_SEVERE_FIRST =
      Comparator.comparing(Advisory::severity)
          .thenComparingDouble(each -> -each.score)
          .thenComparing(LATEST_FIRST)
          .thenComparing(Advisory::id);

  /** Returns the artifact names of the affected packages, such as {@code kafka-clients}. */
  public List<String> artifacts() {
    return packages.stream()
        .map(url -> url.substring(url.lastIndexOf('/') + 1))
        .distinct()
        .toList();
  }

  /**
   * Returns a copy to which the aliases and packages of {@code other} are added. That is the same
   * vulnerability in another product, so its affected versions are not added.
   */
  Advisory withNamesOf(Advisory other) {
    return new Advisory(
        id,
        Stream.concat(aliases.stream(), other.aliases.stream()).distinct().toList(),
        Stream.concat(packages.stream(), other.packages.stream()).distinct().toList(),
        severity,
        score,
        summary,
        link,
        published,
        ranges,
        otherVersions,
        unclear);
  }

  public boolean isComplete() {
    return unclear.isEmpty();
  }

  boolean affects(PlacedVersion version) {
    return ranges.stream().anyMatch(range -> range.contains(version));
  }

  /** Returns the lowest fix after a version, which may be in a later release line. */
  Optional<PlacedVersion> fixAfter(PlacedVersion version) {
    return fixes().stream().filter(version::isBefore).findFirst();
  }

  /** Returns the fixed versions, oldest first. None is in a range, since ranges are disjoint. */
  public List<PlacedVersion> fixes() {
    return ranges.stream()
        .flatMap(range -> Stream.ofNullable(range.end()))
        .filter(end -> end.kind() == VersionRange.Kind.FIXED)
        .map(VersionRange.End::version)
        .toList();
  }
}
