package dev.usagetelemetry.collector.advisory;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A package as a record names it. What the record leaves out is empty.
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

  /** The numbers of a distribution's package, or of another language's, mean something else. */
  boolean hasUpstreamVersions() {
    return UPSTREAM.contains(type());
  }

  /** Its package URLs without a version, in lower case: the stated one, and that of its name. */
  List<String> urls() {
    var type = type().isEmpty() ? (name.contains(":") ? "maven" : "generic") : type();
    var path = name.replaceFirst("^https?://", "").replace(':', '/').replace(" ", "%20");
    return Stream.of(purl.split("[@?#]", 2)[0], name.isEmpty() ? "" : "pkg:" + type + "/" + path)
        .filter(url -> !url.isEmpty())
        .map(url -> url.toLowerCase(Locale.ROOT))
        .distinct()
        .toList();
  }

  /** Maven's may name a repository after a colon. */
  private String type() {
    return ecosystem.split(":", 2)[0].toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return name.isEmpty() ? purl : "%s (%s)".formatted(name, ecosystem);
  }
}
