package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Expr.Operator;
import dev.usagetelemetry.model.Expr.Quantifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks whether a value was computed from a text of the server. A hash of a name is a number too,
 * and enough lengths could reveal a name. So a profile can compare such a value, but cannot send it
 * as a number or a version.
 *
 * <p>Every step on the way to a value counts, not only the last one: {@code
 * hash(server.name).asLong()} calls an object that was made from a text. {@code capture} notes the
 * calls that received a text, {@code check} those that would receive one.
 */
public final class DerivedFromText {

  private final Map<String, List<Expr>> lets;

  /** Compared by identity, since the first hash of a record loads classes. */
  private final Set<Expr.Call> calls =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  /**
   * Starts without any noted calls.
   *
   * @param lets of the profile
   */
  public DerivedFromText(Map<String, List<Expr>> lets) {
    this.lets = lets;
  }

  /** Notes a call that computes something from a text. */
  public void note(Expr.Call call) {
    calls.add(call);
  }

  /** Whether one of these calls contributes to the value of an expression. */
  public boolean isDerived(Expr expr) {
    return !calls.isEmpty() && isDerived(expr, new HashSet<>());
  }

  /** Ignores conditions: a condition reveals one bit, and a flag may do that too. */
  private boolean isDerived(Expr expr, Set<String> seen) {
    if (expr instanceof Expr.Name name) {
      return seen.add(name.name()) && isAnyDerived(lets.getOrDefault(name.name(), List.of()), seen);
    } else if (expr instanceof Expr.Call call && calls.contains(call)) {
      return true;
    } else if (expr instanceof Expr.Quantified quantified) {
      return quantified.quantifier() == Quantifier.WHERE && isDerived(quantified.of(), seen);
    } else if (expr instanceof Expr.Choice choice) {
      var otherwise = choice.otherwise();
      return isDerived(choice.value(), seen) || (otherwise != null && isDerived(otherwise, seen));
    } else if (expr instanceof Expr.Binary binary) {
      var isSum = binary.operator() == Operator.PLUS || binary.operator() == Operator.MINUS;
      return isSum && isAnyDerived(expr.operands(), seen);
    }
    // The operand of the first two only says where to look, and the others reveal one bit.
    return !(expr instanceof Expr.Static
            || expr instanceof Expr.Manifest
            || expr instanceof Expr.Unary
            || expr instanceof Expr.Is)
        && isAnyDerived(expr.operands(), seen);
  }

  private boolean isAnyDerived(List<Expr> expressions, Set<String> seen) {
    for (var expression : expressions) {
      if (isDerived(expression, seen)) {
        return true;
      }
    }
    return false;
  }
}
