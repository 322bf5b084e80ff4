package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Texts;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.List;

/**
 * Chooses the one version that is reported for a library with several modules. That is the oldest
 * module's, since a newer version would hide that a module is still vulnerable.
 */
final class ModuleVersions {

  /** The version that is reported for a library whose real version is unknown. */
  private static final String UNKNOWN = "0.0.0";

  /**
   * A library's release has three numbers, as in 2.13.4. A fourth marks a patch for one module
   * alone.
   */
  private static final int NUMBERS_OF_A_RELEASE = 3;

  private ModuleVersions() {}

  /**
   * Returns a value's text or, if it holds the versions of several modules of a library (the main
   * module first), the oldest version; {@code 0.0.0} if they cannot be compared.
   */
  static String text(Object value) {
    return value instanceof ManyValues modules && !modules.items().isEmpty()
        ? oldest(modules.items().stream().map(Texts::printed).distinct().toList())
        : Texts.printed(value);
  }

  /**
   * Returns the oldest of a library's module versions, or {@code 0.0.0} (unknown) if they cannot be
   * ordered or differ in their major number. A version such as 2.13.4 does not count as older than
   * a patch 2.13.4.2 that precedes it in the list.
   */
  private static String oldest(List<String> versions) {
    if (versions.size() == 1) {
      return versions.get(0);
    }
    PlacedVersion oldest = null;
    for (var text : versions) {
      var version = VersionText.find(text).flatMap(PlacedVersion::ofServer).orElse(null);
      if (version == null || (oldest != null && !version.isIn(oldest.line(1)))) {
        return UNKNOWN;
      } else if (oldest == null || (version.isBefore(oldest) && !isPatchOf(version, oldest))) {
        oldest = version;
      }
    }
    return String.valueOf(oldest);
  }

  /**
   * Returns whether {@code release} equals the first three numbers of {@code patch}. Jackson's
   * databind 2.13.4.2 belongs with its other modules of 2.13.4, which got no patch.
   */
  private static boolean isPatchOf(PlacedVersion release, PlacedVersion patch) {
    return release.equals(patch.line(NUMBERS_OF_A_RELEASE));
  }
}
