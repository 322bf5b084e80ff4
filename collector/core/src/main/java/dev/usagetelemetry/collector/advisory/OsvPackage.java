package dev.usagetelemetry.collector.advisory;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A package as an OSV record names it. Missing values are empty strings.
 *
 * @param name for Maven, {@code GROUP:ARTIFACT}
 */
record OsvPackage(String ecosystem, String name, String purl) {

  private static final Set<String> UPSTREAM = Set.of("", "maven", "bitnami", "git");

  boolean isUnnamed() {
    return name.isEmpty() && purl.isEmpty() && hasUpstreamVersions();
  }

  boolean isOfMaven() {
    return type().equals("maven");
  }

  /**
   * Returns whether the package uses the product's own version numbers. A Linux distribution's
   * package or another language's package has different numbers.
   */
  boolean hasUpstreamVersions() {
    return UPSTREAM.contains(type());
  }

  /**
   * Returns the package's URLs (purls) in lowercase and without a version: the URL that the record
   * states, and the URL derived from its name.
   */
  List<String> urls() {
    var type = type().isEmpty() ? (name.contains(":") ? "maven" : "generic") : type();
    var path = name.replaceFirst("^https?://", "").replace(':', '/').replace(" ", "%20");
    return Stream.of(purl.split("[@?#]", 2)[0], name.isEmpty() ? "" : "pkg:" + type + "/" + path)
        .filter(url -> !url.isEmpty())
        .map(url -> url.toLowerCase(Locale.ROOT))
        .distinct()
        .toList();
  }

  /** Returns the ecosystem in lowercase, without the repository that may follow "Maven:". */
  private String type() {
    return ecosystem.split(":", 2)[0].toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return name.isEmpty() ? purl : "%s (%s)".formatted(name, ecosystem);
  }
}
