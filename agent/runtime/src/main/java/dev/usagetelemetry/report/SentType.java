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

  /** Whether both are the same, apart from the tokens that they list. */
  public boolean differsOnlyInTokensFrom(SentType other) {
    return hasKindOf(other) && reduction == other.reduction;
  }

  private boolean hasKindOf(SentType other) {
    if (type instanceof FieldType.Listed listed && other.type instanceof FieldType.Listed others) {
      return listed.listing() == others.listing();
    }
    return type.equals(other.type);
  }

  /** Whether a yes to the other covers this one too, as far as both list the same tokens. */
  boolean revealsNoMoreThan(SentType other) {
    return hasKindOf(other) && (reduction == other.reduction || other.reduction == Reduction.NONE);
  }
}
