package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any texts by the order of {@link PlacedVersion}, the oldest first. One without a place of
 * its own stands beside the release with its numbers, and one without numbers before all.
 */
public final class VersionOrder implements Comparator<String> {

  private static final Pattern BEFORE_RELEASE =
      Pattern.compile(
          "(?i)[-.+_](snapshot|alpha|a|beta|b|m|milestone|cr|rc|ea|pre|preview|dev)(?![a-z])");

  private static final Comparator<String> ORDER =
      Comparator.comparing(
              VersionOrder::nearest,
              Comparator.nullsFirst(Comparator.<PlacedVersion>naturalOrder()))
          // So that build 9 comes before build 10.
          .thenComparing(String::length)
          .thenComparing(Comparator.naturalOrder());

  @Override
  public int compare(String first, String second) {
    return ORDER.compare(first, second);
  }

  /** Whether it comes before its release, as a snapshot or a release candidate does. */
  public static boolean isPreview(String version) {
    var nearest = nearest(version);
    return nearest != null && nearest.isPreview();
  }

  private static @Nullable PlacedVersion nearest(String text) {
    return PlacedVersion.of(text).or(() -> beside(text)).orElse(null);
  }

  private static Optional<PlacedVersion> beside(String text) {
    var qualifier = BEFORE_RELEASE.matcher(text).find() ? "-alpha" : "";
    return VersionNumbers.lines(text).stream()
        .flatMap(numbers -> PlacedVersion.of(numbers + qualifier).stream())
        .findFirst();
  }
}
