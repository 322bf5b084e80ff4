package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the captures and the {@code let}s that no version has. Twenty fields may depend on one
 * of them: that is one finding at its place, not twenty at the fields.
 */
final class CommonCauses {

  /** By the missing step, which is also the reason why a field that depends on it is missing. */
  private final Map<Missing, Cause> causes = new LinkedHashMap<>();

  /** The names of the captures and lets that the profile can do without. */
  private final Set<String> optional = new HashSet<>();

  private static final class Cause {
    private final String name;
    private final String where;
    private final String what;
    private final boolean isError;
    private int fields;

    Cause(String name, String where, String what, boolean isError) {
      this.name = name;
      this.where = where;
      this.what = what;
      this.isError = isError;
    }
  }

  /** A let that resolves in no version. */
  void addLet(String name, Missing missing) {
    causes.putIfAbsent(
        missing, new Cause(name, "let." + name, "resolves in no version: " + missing.why(), false));
  }

  /**
   * Notes that an alternative stands in for an expression, or that {@code exists} tests it, and so
   * for the captures and lets that it uses.
   */
  void excuse(Expr expression, Map<String, List<Expr>> lets) {
    if (expression instanceof Expr.Name name && optional.add(name.name())) {
      lets.getOrDefault(name.name(), List.of()).forEach(each -> excuse(each, lets));
    }
    expression.operands().forEach(operand -> excuse(operand, lets));
  }

  /** Notes that another hook does the job of a capture. */
  void excuse(String slot) {
    optional.add(slot);
  }

  /**
   * A capture that no version has.
   *
   * @param isError whether it is one even if the profile can do without the capture
   */
  void addCapture(String slot, String what, boolean isError) {
    causes.put(new Missing.NoCapture(slot), new Cause(slot, "capture." + slot, what, isError));
  }

  /** Whether a capture or a let is the reason why a field resolves nowhere. */
  boolean explain(Missing missing) {
    var cause = causes.get(missing);
    if (cause != null) {
      cause.fields++;
    }
    return cause != null;
  }

  /** Whether a condition is always false for the same reason. That may be intended. */
  boolean isKnown(Missing missing) {
    return causes.containsKey(missing);
  }

  /** Errors, and notes for those that are needed only where there is an alternative. */
  List<Finding> findings() {
    var findings = new ArrayList<Finding>();
    for (var cause : causes.values()) {
      var what = cause.fields == 0 ? cause.what : cause.what + "; " + dependents(cause.fields);
      findings.add(
          Finding.of(
              cause.isError || cause.fields > 0 || !optional.contains(cause.name),
              cause.where,
              what));
    }
    return findings;
  }

  private static String dependents(int fields) {
    return fields == 1 ? "1 field depends on it" : fields + " fields depend on it";
  }
}
