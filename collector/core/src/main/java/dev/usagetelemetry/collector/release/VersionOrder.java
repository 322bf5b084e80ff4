package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sorts arbitrary version strings, oldest first, in the order of {@link PlacedVersion}. A string
 * that cannot be parsed sorts by its leading numbers, or first if it has none.
 */
public final class VersionOrder implements Comparator<String> {

  private static final Pattern BEFORE_RELEASE =
      Pattern.compile(
          "(?i)[-.+_](snapshot|alpha|a|beta|b|m|milestone|cr|rc|ea|pre|preview|dev)(?![a-z])");

  private static final Comparator<String> ORDER =
      Comparator.comparing(
              VersionOrder::nearest,
              Comparator.nullsFirst(Comparator.<PlacedVersion>naturalOrder()))
          // Shorter text first, so that build 9 sorts before build 10.
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  @Override
  public int compare(String first, String second) {
    return ORDER.compare(first, second);
  }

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
