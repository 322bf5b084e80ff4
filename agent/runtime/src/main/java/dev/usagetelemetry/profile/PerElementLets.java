package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the {@code let}s (named expressions of a profile) that use {@code it}, the current element
 * of a filter. They are evaluated for each element, and the others once per report.
 */
public final class PerElementLets {

  private PerElementLets() {}

  /**
   * Returns the names of the expressions that use the current element {@code it}, directly or
   * through another name.
   *
   * @param lets the named expressions of a profile, in dependency order
   */
  public static Set<String> in(Map<String, List<Expr>> lets) {
    var names = new HashSet<String>();
    for (var let : lets.entrySet()) {
      for (var alternative : let.getValue()) {
        if (usesIt(alternative, names)) {
          names.add(let.getKey());
        }
      }
    }
    return names;
  }

  /**
   * Returns whether an expression uses the enclosing element {@code it}. The condition of a filter
   * inside the expression has its own {@code it}, and does not count.
   */
  public static boolean usesIt(Expr expr, Set<String> names) {
    if (expr instanceof Expr.It) {
      return true;
    } else if (expr instanceof Expr.Name name) {
      return names.contains(name.name());
    } else if (expr instanceof Expr.Quantified quantified) {
      return usesIt(quantified.of(), names);
    }
    for (var operand : expr.operands()) {
      if (usesIt(operand, names)) {
        return true;
      }
    }
    return false;
  }
}
