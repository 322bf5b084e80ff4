package dev.usagetelemetry.collector.advisory;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.jspecify.annotations.Nullable;

/**
 * A version whose place among a product's releases is certain. Maven's library orders any text, but
 * a commit has no such place, and a distributor's build may have fixes that its number does not
 * show. The agent has the same rule (docs/decisions/0033).
 */
public final class PlacedVersion implements Comparable<PlacedVersion> {

  private static final Pattern SHAPE =
      Pattern.compile(
          "(?i)(?:(?:oss|ce|ee|release)-)?v?(\\d{1,9}(?:\\.\\d{1,9}){0,5})"
              + "(?:[-.]?(alpha|beta|milestone|m|rc|cr|snapshot|sp)(?:[-.]?(\\d{1,9}))?"
              + "|[-.](?:final|release|ga|v20\\d{6}))?(?:\\+\\d{1,9})?");

  private final String text;
  private final ComparableVersion order;

  private PlacedVersion(String text, String spelledForMaven) {
    this.text = text;
    this.order = new ComparableVersion(spelledForMaven);
  }

  /** Empty if it cannot be placed. */
  public static Optional<PlacedVersion> of(String text) {
    var parts = SHAPE.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    var spelled = new StringBuilder(parts.group(1));
    if (parts.group(2) != null) {
      var word = parts.group(2).toLowerCase(Locale.ROOT);
      spelled.append('-').append(word.equals("m") ? "milestone" : word);
      spelled.append(parts.group(3) == null ? "" : "-" + parts.group(3));
    }
    return Optional.of(new PlacedVersion(text, spelled.toString()));
  }

  @Override
  public int compareTo(PlacedVersion other) {
    return order.compareTo(other.order);
  }

  /** {@code 10.1.30.0} and {@code 10.1.30} are one version. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PlacedVersion version && order.equals(version.order);
  }

  @Override
  public int hashCode() {
    return order.hashCode();
  }

  /** As it was written. */
  @Override
  public String toString() {
    return text;
  }
}
