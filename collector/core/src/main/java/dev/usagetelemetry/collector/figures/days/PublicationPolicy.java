package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide what the figures may show.
 *
 * @param versions the list of released versions; null if none was given
 * @param crossed the fields to show by version, cluster size, environment and Java version
 * @param withTests whether short-lived nodes, which may be tests, are always counted like other
 *     nodes
 * @param withServices whether service labels are shown
 */
public record PublicationPolicy(
    Threshold threshold,
    @Nullable ReleasedVersions versions,
    Advisories advisories,
    List<String> crossed,
    boolean withTests,
    boolean withServices) {

  public PublicationPolicy with(Catalog known) {
    return new PublicationPolicy(
        threshold, known.versions(), known.advisories(), crossed, withTests, withServices);
  }

  public PublicationPolicy with(Threshold other) {
    return new PublicationPolicy(other, versions, advisories, crossed, withTests, withServices);
  }

  public boolean isCrossed(String field) {
    return crossed.contains(field);
  }

  /**
   * Returns the name under which a version is shown, such as 4.4.0 for v4.4.0. Anybody can post any
   * text as a version, so a public page that was given a list of versions shows an unlisted one as
   * its listed release line, or else as "other".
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
   * Returns whether a component's name may be shown. Anybody can post any key, so a public page
   * names only components that a built-in profile, a schema, a list of versions or an advisory
   * knows. The key of a component's additional version is never shown.
   */
  public boolean isNamed(String componentKey, Products products) {
    var id = Products.idOfComponent(componentKey);
    return !Products.isAdditionalVersion(componentKey)
        && (threshold.hidesNothing()
            || products.knows(id)
            || !listed(id).isEmpty()
            || advisories.of(id).isPresent());
  }

  /**
   * Returns whether the list of versions has exactly this version, and not only its release line.
   */
  public boolean isListed(String product, String version) {
    return versions != null && versions.contain(product, version);
  }

  /**
   * Returns whether a version may have its own line in charts over time. That is false only for an
   * unlisted version of a product that is listed without release lines, such as 8.5.x.
   */
  public boolean isFollowed(String product, String version) {
    return versions == null
        || !versions.hasOnlyVersionsOf(product)
        || versions.contain(product, version);
  }

  /** Returns the listed dates of a version or its release line, under the given version's name. */
  public Release release(String product, String version) {
    return catalog().release(product, version);
  }

  public Catalog catalog() {
    return new Catalog(versions, advisories);
  }

  /** Returns a product's versions in the files of {@code --versions}, the newest first. */
  public List<Release> listed(String product) {
    return versions == null ? List.of() : versions.of(product);
  }
}
