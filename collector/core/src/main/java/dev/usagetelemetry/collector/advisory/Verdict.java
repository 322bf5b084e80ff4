package dev.usagetelemetry.collector.advisory;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether a version has a known vulnerability. */
public enum Verdict {
  AFFECTED,
  UNAFFECTED,
  /** The version is missing, cut short or without a place, or the advisories do not tell. */
  UNKNOWN;

  /** For programs and people alike. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** That of a node with both versions: one that is affected decides, and a no needs both. */
  public Verdict and(Verdict other) {
    return this == UNAFFECTED || other == AFFECTED ? other : this;
  }
}
