package dev.usagetelemetry.collector.advisory;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.suppression.Ternary;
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

  /** Returns the answer to "is it affected?". */
  public Ternary isAffected() {
    return switch (this) {
      case AFFECTED -> Ternary.YES;
      case UNAFFECTED -> Ternary.NO;
      case UNKNOWN -> Ternary.UNKNOWN;
    };
  }

  /** That of a node with both versions: one that is affected decides, and a no needs both. */
  public Verdict and(Verdict other) {
    return this == UNAFFECTED || other == AFFECTED ? other : this;
  }
}
