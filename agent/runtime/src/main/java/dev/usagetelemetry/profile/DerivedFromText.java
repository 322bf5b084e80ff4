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
import java.util.function.Predicate;

/**
 * Tracks whether a value was computed from a text of the server, as in {@code
 * hash(server.name).asLong()}. Such a value could reveal a name, so a profile can compare it but
 * not send it as a number or a version.
 */
public final class DerivedFromText {

  private final Map<String, List<Expr>> lets;

  /**
   * The calls that compute something from a text of the server. Compared by identity, since the
   * first {@code hashCode} of a record loads classes.
   */
  private final Set<Expr.Call> calls =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  public DerivedFromText(Map<String, List<Expr>> lets) {
    this.lets = lets;
  }

  public void note(Expr.Call call) {
    calls.add(call);
  }

  /**
   * Returns whether an expression's value could reveal a text: it is computed by a call that was
   * passed to {@link #note}, or from an environment variable by a call, {@code number()} or {@code
   * versionAfter()}.
   */
  public boolean isDerived(Expr expr) {
    return contributes(this::derives, expr, new HashSet<>());
  }

  /** Returns whether a variable of the environment contributes to the value of an expression. */
  public boolean isFromVariable(Expr expr) {
    return contributes(DerivedFromText::isVariable, expr, new HashSet<>());
  }

  private boolean derives(Expr step) {
    var takesPart =
        step instanceof Expr.Call
            || step instanceof Expr.NumberIn
            || step instanceof Expr.VersionAfter;
    return (step instanceof Expr.Call call && calls.contains(call))
        || (takesPart && isFromVariable(step));
  }

  private static boolean isVariable(Expr step) {
    return step instanceof Expr.Setting setting && setting.origin() == Expr.Setting.Origin.VARIABLE;
  }

  /**
   * Returns whether a matching subexpression contributes to the value of an expression. Conditions
   * are ignored: a condition reveals only one bit, which a flag may do too.
   */
  private boolean contributes(Predicate<Expr> source, Expr expr, Set<String> seen) {
    if (expr instanceof Expr.Name name) {
      return seen.add(name.name())
          && contributes(source, lets.getOrDefault(name.name(), List.of()), seen);
    } else if (source.test(expr)) {
      return true;
    } else if (expr instanceof Expr.Quantified quantified) {
      return quantified.quantifier() == Quantifier.WHERE
          && contributes(source, quantified.of(), seen);
    } else if (expr instanceof Expr.Choice choice) {
      var otherwise = choice.otherwise();
      return contributes(source, choice.value(), seen)
          || (otherwise != null && contributes(source, otherwise, seen));
    } else if (expr instanceof Expr.Binary binary) {
      var isSum = binary.operator() == Operator.PLUS || binary.operator() == Operator.MINUS;
      return isSum && contributes(source, expr.operands(), seen);
    }
    // The operand of static() and manifest() only says where to look, and a unary operator or "is"
    // reveals only one bit.
    return !(expr instanceof Expr.Static
            || expr instanceof Expr.Manifest
            || expr instanceof Expr.Unary
            || expr instanceof Expr.Is)
        && contributes(source, expr.operands(), seen);
  }

  private boolean contributes(Predicate<Expr> source, List<Expr> expressions, Set<String> seen) {
    for (var expression : expressions) {
      if (contributes(source, expression, seen)) {
        return true;
      }
    }
    return false;
  }
}
