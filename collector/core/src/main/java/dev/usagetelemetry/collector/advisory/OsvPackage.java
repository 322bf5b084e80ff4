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
   * Returns whether the package uses the product's own version numbers, which a Linux
   * distribution's package, for example, does not.
   */
  boolean hasUpstreamVersions() {
    return UPSTREAM.contains(type());
  }

  /**
   * Returns the package URLs (purls) that the record states or its name implies, in lowercase and
   * without a version.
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

  private String type() {
    return ecosystem.split(":", 2)[0].toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return name.isEmpty() ? purl : "%s (%s)".formatted(name, ecosystem);
  }
}
