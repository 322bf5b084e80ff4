package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names the packages of an advisory for the operator. The names come from the network, so only
 * those that match the profile's packages are shown.
 */
public final class PackageNames {

  private static final int MAX_NAMES = 3;

  /**
   * The text that may be shown for the wildcard in a profile's package name: at most two short
   * words and a Scala version, so that an endpoint cannot smuggle in a sentence.
   */
  private static final Pattern WILDCARD_ENDING =
      Pattern.compile("(-?[a-z0-9]{1,14}(-[a-z0-9]{1,14})?)?(_?[23]\\.\\d\\d?)?");

  private PackageNames() {}

  /**
   * Returns up to three of the advisory's packages that match the profile's, such as {@code
   * org.apache.kafka:kafka-clients}, with "and others" for more; empty if none matches.
   *
   * @param named the package URLs of the profile
   */
  public static Optional<String> of(Advisory advisory, List<String> named) {
    var names =
        advisory.packages().stream()
            .flatMap(url -> shown(url, named).stream())
            .map(url -> url.replaceFirst("^pkg:maven/(.*)/", "$1:").replaceFirst("^pkg:", ""))
            .distinct()
            .toList();
    var first = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(names.size() > MAX_NAMES ? first + " and others" : first);
  }

  /**
   * Returns the package URL to show; empty if it matches none of the profile's. If a wildcard
   * matches an unexpected ending, the profile's pattern is returned.
   */
  private static Optional<String> shown(String url, List<String> named) {
    if (named.contains(url)) {
      return Optional.of(url);
    }
    return named.stream()
        .filter(own -> own.endsWith("*") && url.startsWith(own.substring(0, own.length() - 1)))
        .findFirst()
        .map(own -> WILDCARD_ENDING.matcher(url.substring(own.length() - 1)).matches() ? url : own);
  }
}
