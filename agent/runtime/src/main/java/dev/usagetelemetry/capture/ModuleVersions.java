package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.List;

/**
 * Chooses the one version that a message has for a library with several modules. Advisories of all
 * modules are compared with that version, so the oldest module counts: a newer version would clear
 * a module that is still affected.
 */
final class ModuleVersions {

  /** What a message has for a library that runs in an unknown version. */
  private static final String UNKNOWN = "0.0.0";

  /** A fourth number marks a patch that was released for one module alone. */
  private static final int NUMBERS_OF_A_RELEASE = 3;

  private ModuleVersions() {}

  /** The text of a version. Several values are the versions of modules, the main module first. */
  static String text(Object value) {
    return value instanceof ManyValues modules && !modules.items().isEmpty()
        ? oldest(modules.items().stream().map(Comparing::text).distinct().toList())
        : Comparing.text(value);
  }

  /** Versions that cannot be ordered, or that differ in their first number, give no version. */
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

  /** Jackson's databind 2.13.4.2 belongs with the other modules of 2.13.4, which have no patch. */
  private static boolean isPatchOf(PlacedVersion release, PlacedVersion patch) {
    return release.equals(patch.line(NUMBERS_OF_A_RELEASE));
  }
}
