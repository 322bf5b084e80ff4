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
    /** The version is unknown, or the endpoint's response lacks advisories that may affect it. */
    NOT_CHECKED
  }

  /** Returns the advisories that are known to affect the version, the most severe first. */
  default List<Advisory> advisories() {
    return List.of();
  }
}
