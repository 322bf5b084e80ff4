package dev.usagetelemetry.collector.advisory;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.logic.Ternary;
import java.util.Locale;

/** Whether a version has a known vulnerability. */
public enum AffectedStatus {
  AFFECTED,
  UNAFFECTED,
  /**
   * The version is missing, too short to decide or impossible to order, or the advisories are
   * incomplete.
   */
  UNKNOWN;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Ternary isAffected() {
    return switch (this) {
      case AFFECTED -> Ternary.YES;
      case UNAFFECTED -> Ternary.NO;
      case UNKNOWN -> Ternary.UNKNOWN;
    };
  }

  public AffectedStatus and(AffectedStatus other) {
    return this == UNAFFECTED || other == AFFECTED ? other : this;
  }
}
