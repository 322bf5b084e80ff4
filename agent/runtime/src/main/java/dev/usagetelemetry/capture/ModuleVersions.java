package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.List;

/**
 * Chooses the single version that a message reports for a library with several modules. Advisories
 * of all modules are compared with that version, so the oldest module counts: a newer version would
 * hide that a module is still vulnerable.
 */
final class ModuleVersions {

  /** The placeholder that a message has for a library that runs in an unknown version. */
  private static final String UNKNOWN = "0.0.0";

  /**
   * A release has three numbers. A fourth number marks a patch that was released for one module
   * alone.
   */
  private static final int NUMBERS_OF_A_RELEASE = 3;

  private ModuleVersions() {}

  /**
   * Returns a value as a version text. If the value holds the versions of several modules of a
   * library, the main module first, returns the oldest, or {@code 0.0.0} if they cannot be
   * compared.
   */
  static String text(Object value) {
    return value instanceof ManyValues modules && !modules.items().isEmpty()
        ? oldest(modules.items().stream().map(Comparing::text).distinct().toList())
        : Comparing.text(value);
  }

  /**
   * Returns the oldest of a library's module versions, or {@code 0.0.0} (unknown) if they cannot be
   * ordered or differ in their major number. 2.13.4 does not replace its patch 2.13.4.2 as the
   * oldest.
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
   * Returns whether {@code patch} is {@code release} with a fourth number. Jackson's databind
   * 2.13.4.2 belongs with the other modules of 2.13.4, which have no patch and so do not count as
   * older.
   */
  private static boolean isPatchOf(PlacedVersion release, PlacedVersion patch) {
    return release.equals(patch.line(NUMBERS_OF_A_RELEASE));
  }
}
