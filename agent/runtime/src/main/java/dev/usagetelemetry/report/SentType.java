package dev.usagetelemetry.report;

import dev.usagetelemetry.model.FieldType;

/** The type of a field as it is sent under some settings. */
public record SentType(FieldType type, Reduction reduction) {

  /** How the settings make a value tell less. */
  public enum Reduction {
    NONE,
    /** It is rounded. */
    COARSE,
    /** Its ids change at each start. */
    OF_ONE_RUN
  }

  /** Whether a yes to the other covers this one too. */
  boolean revealsNoMoreThan(SentType other) {
    return type.equals(other.type)
        && (reduction == other.reduction || other.reduction == Reduction.NONE);
  }
}
