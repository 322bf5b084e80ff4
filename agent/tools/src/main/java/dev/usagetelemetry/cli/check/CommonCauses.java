package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects a profile's captured objects and named expressions that resolve in no version of the
 * server, so that they are reported instead of every dependent field.
 */
final class CommonCauses {

  /**
   * The captured objects and named expressions that resolve in no version of the server, keyed by
   * the failure that a field using them gets.
   */
  private final Map<Missing, Cause> causes = new LinkedHashMap<>();

  /**
   * The names of the captured objects and named expressions that the profile can do without,
   * because it has an alternative or tests them with {@code exists}.
   */
  private final Set<String> optional = new HashSet<>();

  /** The number of fields that depend on each cause, with the same keys. */
  private final Map<Missing, Integer> fieldCounts = new HashMap<>();

  private record Cause(String name, String where, String what, boolean isError) {}

  void addLet(String name, Missing missing) {
    causes.putIfAbsent(
        missing, new Cause(name, "let." + name, "resolves in no version: " + missing.why(), false));
  }

  /**
   * Marks the captured objects and named expressions that this expression uses, also indirectly, as
   * ones that the profile can do without.
   */
  void excuse(Expr expression, Map<String, List<Expr>> lets) {
    if (expression instanceof Expr.Name name && optional.add(name.name())) {
      lets.getOrDefault(name.name(), List.of()).forEach(each -> excuse(each, lets));
    }
    expression.operands().forEach(operand -> excuse(operand, lets));
  }

  /**
   * Marks a capture (an object that a hook takes from the server) as one that the profile can do
   * without.
   */
  void excuse(String slot) {
    optional.add(slot);
  }

  /**
   * Records that a captured object exists in no version of the server.
   *
   * @param isError whether to report an error even if the profile can do without the object
   */
  void addCapture(String slot, String what, boolean isError) {
    causes.put(new Missing.NoCapture(slot), new Cause(slot, "capture." + slot, what, isError));
  }

  /**
   * Returns whether a field's failure to resolve is due to a capture or named expression already
   * recorded as missing. If so, adds one to that cause's count of affected fields.
   */
  boolean explain(Missing missing) {
    if (isKnown(missing)) {
      fieldCounts.merge(missing, 1, Integer::sum);
    }
    return isKnown(missing);
  }

  boolean isKnown(Missing missing) {
    return causes.containsKey(missing);
  }

  /**
   * Returns one finding for each captured object or named expression that no version of the server
   * has. It is an error, unless the profile can do without it, no field depends on it, and it was
   * not recorded as an error.
   */
  List<Finding> findings() {
    var findings = new ArrayList<Finding>();
    for (var entry : causes.entrySet()) {
      var cause = entry.getValue();
      int fields = fieldCounts.getOrDefault(entry.getKey(), 0);
      var what = fields == 0 ? cause.what : cause.what + "; " + dependents(fields);
      var isMistake = cause.isError || fields > 0 || !optional.contains(cause.name);
      findings.add(Finding.of(isMistake, cause.where, what));
    }
    return findings;
  }

  private static String dependents(int fields) {
    return fields == 1 ? "1 field depends on it" : fields + " fields depend on it";
  }
}
