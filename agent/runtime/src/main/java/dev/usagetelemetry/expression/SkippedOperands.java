package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.List;

/**
 * The operands that had no value while their expression still had one, such as {@code b} in {@code
 * count(a, b)}. The command {@code preview} lists them, since a message does not show them.
 */
final class SkippedOperands {
  private final List<Expr> operands = new ArrayList<>(0);

  /** Adds an operand unless this very object was added before. */
  @SuppressWarnings("ReferenceEquality") // A record's equals() would load many classes.
  synchronized void add(Expr operand) {
    for (var known : operands) {
      if (known == operand) {
        return;
      }
    }
    operands.add(operand);
  }

  synchronized List<Expr> all() {
    return List.copyOf(operands);
  }
}
