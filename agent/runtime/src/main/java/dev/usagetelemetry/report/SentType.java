package dev.usagetelemetry.report;

import dev.usagetelemetry.model.FieldType;

/** The type of a field, together with how the settings reduce its value before it is sent. */
public record SentType(FieldType type, Reduction reduction) {

  /**
   * How the privacy settings make a sent value reveal less: by rounding it, or by short-lived ids.
   */
  public enum Reduction {
    NONE,
    COARSE,
    /** The hashed ids in the value change at each start of the server. */
    OF_ONE_RUN
  }

  /**
   * Returns whether both types and their reductions are equal, ignoring their lists of allowed
   * words.
   */
  public boolean differsOnlyInTokensFrom(SentType other) {
    return hasKindOf(other) && reduction == other.reduction;
  }

  private boolean hasKindOf(SentType other) {
    if (type instanceof FieldType.Listed listed && other.type instanceof FieldType.Listed others) {
      return listed.listing() == others.listing();
    }
    return type.equals(other.type);
  }

  /**
   * Returns whether an opt-in to the other type covers this type too: both are of the same kind,
   * and the other has the same reduction (such as rounding) or none. Lists of allowed words are not
   * compared.
   */
  boolean revealsNoMoreThan(SentType other) {
    return hasKindOf(other) && (reduction == other.reduction || other.reduction == Reduction.NONE);
  }
}
