package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.List;

/**
 * The operands that had no value while the expression around them still had one, such as {@code b}
 * in {@code count(a, b)}. A message does not show that, so a preview has to.
 */
final class SkippedOperands {
  private final List<Expr> operands = new ArrayList<>(0);

  /**
   * Adds an operand once. Compares by identity, since the first {@code equals} of a record loads
   * many classes.
   */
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
