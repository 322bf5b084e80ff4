package dev.usagetelemetry.notice;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether security advisories affect a version: it is affected, checked and clear, or not checked.
 */
public sealed interface Exposure {

  /**
   * At least one advisory affects the version.
   *
   * @param advisories the most severe first
   * @param isComplete false if further advisories may affect the version
   * @param advice the version to update to; null if no fix is known
   */
  record Affected(List<Advisory> advisories, boolean isComplete, @Nullable Advice advice)
      implements Exposure {}

  enum NoFinding implements Exposure {
    /** The version was checked against all advisories of its product, and none affects it. */
    CLEAR,
    /**
     * No advisory is known to affect the version, but the version is unknown or the advisory data
     * is missing or incomplete.
     */
    NOT_CHECKED
  }

  default List<Advisory> advisories() {
    return List.of();
  }
}
