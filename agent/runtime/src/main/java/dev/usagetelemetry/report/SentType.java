package dev.usagetelemetry.report;

import dev.usagetelemetry.model.FieldType;

/** The type of a field, together with how the settings reduce its value before it is sent. */
public record SentType(FieldType type, Reduction reduction) {

  /** How much a sent value reveals: whether it is rounded, and how long its ids last. */
  public enum Reduction {
    NONE,
    COARSE,
    /** The hashed ids in the value change at each start of the server. */
    OF_ONE_RUN,
    /**
     * The hashed ids in the value are made from a key that the agent stores in a file. That asks
     * more of an operator than any other ids do.
     */
    OF_STORED_KEY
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
   * and the other has the same reduction (such as rounding) or none. Only an opt-in to a stored key
   * covers a stored key. Lists of allowed words are not compared.
   */
  boolean revealsNoMoreThan(SentType other) {
    return hasKindOf(other)
        && (reduction == other.reduction
            || other.reduction == Reduction.OF_STORED_KEY
            || (other.reduction == Reduction.NONE && reduction != Reduction.OF_STORED_KEY));
  }
}
