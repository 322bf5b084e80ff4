package dev.usagetelemetry.collector.release;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Sorts versions as people do, the oldest first: 4.9.0, 4.10.0-rc1, 4.10.0, 4.10.0.1. */
public final class VersionOrder implements Comparator<String> {

  private static final Pattern PART = Pattern.compile("[0-9]+|[a-zA-Z]+");
  private static final Pattern BEFORE_RELEASE =
      Pattern.compile("(?i)snapshot|alpha|beta|b|m|cr|rc|ea|pre|preview|dev");

  @Override
  public int compare(String first, String second) {
    var parts = parts(first);
    var others = parts(second);
    for (var at = 0; at < Math.max(parts.size(), others.size()); at++) {
      var order =
          compareParts(
              at < parts.size() ? parts.get(at) : "", at < others.size() ? others.get(at) : "");
      if (order != 0) {
        return order;
      }
    }
    return first.compareTo(second);
  }

  /** Whether it comes before its release, as a snapshot or a release candidate does. */
  public static boolean isPreview(String version) {
    return parts(version).stream().anyMatch(BEFORE_RELEASE.asMatchPredicate());
  }

  private static List<String> parts(String version) {
    return PART.matcher(version).results().map(part -> part.group()).toList();
  }

  private static int compareParts(String first, String second) {
    if (isNumber(first) && isNumber(second)) {
      return new BigInteger(first).compareTo(new BigInteger(second));
    }
    var order = Integer.compare(rank(first), rank(second));
    return order != 0 ? order : first.compareToIgnoreCase(second);
  }

  /** A version without a further part lies between its previews and its patches. */
  private static int rank(String part) {
    if (part.isEmpty()) {
      return 1;
    }
    return BEFORE_RELEASE.matcher(part).matches() ? 0 : isNumber(part) ? 3 : 2;
  }

  private static boolean isNumber(String part) {
    return !part.isEmpty() && Character.isDigit(part.charAt(0));
  }
}
