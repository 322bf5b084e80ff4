package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for what the figures may show.
 *
 * @param threshold hides small groups
 * @param versions those that are shown by name; null for all
 * @param crossed the fields to show by version, size, environment and Java version
 * @param withTests whether the shares count tests too
 */
public record PublicationPolicy(
    Threshold threshold,
    @Nullable ReleasedVersions versions,
    List<String> crossed,
    boolean withTests) {

  /** Without crossed fields and tests. */
  public PublicationPolicy(Threshold threshold, @Nullable ReleasedVersions versions) {
    this(threshold, versions, List.of(), false);
  }

  /**
   * Reads the list of versions.
   *
   * @param file null for no list
   */
  public static PublicationPolicy of(
      Threshold threshold,
      @Nullable Path file,
      Products products,
      List<String> crossed,
      boolean withTests)
      throws IOException {
    return new PublicationPolicy(
        threshold, file == null ? null : ReleasedVersions.in(file, products), crossed, withTests);
  }

  boolean isCrossed(String field) {
    return crossed.contains(field);
  }

  /** The version, or "other" if it is not listed. */
  String shownVersion(String product, String version) {
    return versions == null || versions.contain(product, version)
        ? ReleasedVersions.plain(version)
        : Grouping.OTHER;
  }

  /**
   * The releases of a product, the newest first.
   *
   * @param shown versions, which are the releases if there is no list
   */
  List<Release> releases(String product, List<String> shown) {
    return versions == null
        ? shown.stream().map(version -> new Release(version, null, null)).toList()
        : versions.of(product);
  }
}
