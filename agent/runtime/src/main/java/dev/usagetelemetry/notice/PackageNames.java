package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names the packages of an advisory, so that the operator can judge it. The names come from the
 * network, so only names that the profile has too are shown.
 */
public final class PackageNames {

  private static final int MAX_NAMES = 3;

  /**
   * The text that may be shown in place of the wildcard in a profile's package name: at most two
   * short words and a Scala version, so that an endpoint cannot smuggle in a sentence or an
   * address.
   */
  private static final Pattern WILDCARD_ENDING =
      Pattern.compile("(-?[a-z0-9]{1,14}(-[a-z0-9]{1,14})?)?(_?[23]\\.\\d\\d?)?");

  private PackageNames() {}

  /**
   * Returns up to three of the advisory's packages that the profile also names, as Maven writes
   * them: {@code org.apache.kafka:kafka-clients}. More are summed up as "and others".
   *
   * @param named the package URLs of the profile
   * @return empty if the advisory has none of the profile's packages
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
   * Returns the package URL to show; empty if the profile does not name it. If it matches a
   * wildcard with an unexpected ending, the profile's own pattern is shown instead.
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
