package dev.usagetelemetry.notice;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether advisories affect a version: it is affected, checked and clear, or not checked. */
public sealed interface Exposure {

  /**
   * At least one advisory affects it.
   *
   * @param advisories the most severe first
   * @param isComplete false if more may affect it
   * @param advice null if no fix is known
   */
  record Affected(List<Advisory> advisories, boolean isComplete, @Nullable Advice advice)
      implements Exposure {}

  /** No advisory was found. */
  enum NoFinding implements Exposure {
    /** The version was held against all advisories of its product. */
    CLEAR,
    /** The version is unknown, or the answer lacks advisories that may affect it. */
    NOT_CHECKED
  }

  /** Those that are known to affect it, the most severe first. */
  default List<Advisory> advisories() {
    return List.of();
  }
}
