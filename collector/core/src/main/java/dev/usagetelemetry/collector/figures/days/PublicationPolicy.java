package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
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
 * @param versions the listed releases; null if there is no list
 * @param crossed the fields to show by version, size, environment and Java version
 * @param withTests whether short-lived nodes count as installations, and in the sums of uses
 * @param withServices whether service labels are shown
 */
public record PublicationPolicy(
    Threshold threshold,
    @Nullable ReleasedVersions versions,
    Advisories advisories,
    List<String> crossed,
    boolean withTests,
    boolean withServices) {

  /** Without advisories. */
  public PublicationPolicy(
      Threshold threshold,
      @Nullable ReleasedVersions versions,
      List<String> crossed,
      boolean withTests) {
    this(threshold, versions, Advisories.NONE, crossed, withTests, false);
  }

  /** Without crossed fields and tests. */
  public PublicationPolicy(Threshold threshold, @Nullable ReleasedVersions versions) {
    this(threshold, versions, List.of(), false);
  }

  /**
   * Reads the lists of versions.
   *
   * @param files none for no list
   */
  public static PublicationPolicy of(
      Threshold threshold,
      List<Path> files,
      Products products,
      List<String> crossed,
      boolean withTests)
      throws IOException {
    return new PublicationPolicy(
        threshold,
        files.isEmpty() ? null : ReleasedVersions.in(files, products),
        crossed,
        withTests);
  }

  /** The same with these advisories. */
  public PublicationPolicy with(Advisories known) {
    return new PublicationPolicy(threshold, versions, known, crossed, withTests, withServices);
  }

  /** The same with these versions and advisories. */
  public PublicationPolicy with(Catalog known) {
    return new PublicationPolicy(
        threshold, known.versions(), known.advisories(), crossed, withTests, withServices);
  }

  public boolean isCrossed(String field) {
    return crossed.contains(field);
  }

  /**
   * The name of a version. Anybody can post one, so a page for others shows only text from the
   * list: the version, or else its line, or else "other". The owner of the fleet sees each version.
   */
  public String shownVersion(String product, String version) {
    var plain = ReleasedVersions.plain(version);
    if (versions == null) {
      return plain;
    }
    var listed = versions.release(product, version).map(Release::version);
    return threshold.hidesNothing()
        ? listed.orElse(plain)
        : listed
            .or(() -> versions.line(product, version).map(Release::version))
            .orElse(Grouping.OTHER);
  }

  /**
   * Whether a component may be named. Anybody can post a key, so a page for others names only those
   * that a built-in profile, a schema, a list of versions or an advisory knows.
   */
  public boolean isNamed(String componentKey, Products products) {
    var id = Products.idOfComponent(componentKey);
    return !Products.isCopy(componentKey)
        && (threshold.hidesNothing()
            || products.knows(id)
            || !listed(id).isEmpty()
            || advisories.of(id).isPresent());
  }

  /** Whether a list has this very version. */
  public boolean isListed(String product, String version) {
    return versions != null && versions.contain(product, version);
  }

  /** Whether a version may have its own series over time. A list of exact versions picks them. */
  public boolean isFollowed(String product, String version) {
    return versions == null
        || !versions.hasOnlyVersionsOf(product)
        || versions.contain(product, version);
  }

  /** What the lists know about a version or its line, under the name that is given. */
  public Release release(String product, String version) {
    return catalog().release(product, version);
  }

  public Catalog catalog() {
    return new Catalog(versions, advisories);
  }

  /** The listed versions of a product, the newest first. */
  public List<Release> listed(String product) {
    return versions == null ? List.of() : versions.of(product);
  }
}
