package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the captures and the {@code let}s that no version has. Twenty fields may depend on one
 * of them: that is one finding at its place, not twenty at the fields.
 */
final class CommonCauses {

  /** By the missing step, which is also the reason why a field that depends on it is missing. */
  private final Map<Missing, Cause> causes = new LinkedHashMap<>();

  private static final class Cause {
    private final String where;
    private final String what;
    private final boolean isError;
    private int fields;

    Cause(String where, String what, boolean isError) {
      this.where = where;
      this.what = what;
      this.isError = isError;
    }
  }

  /** A let that resolves in no version. */
  void add(String where, Missing missing) {
    causes.putIfAbsent(
        missing, new Cause(where, "resolves in no version: " + missing.why(), false));
  }

  /**
   * A capture that no version has.
   *
   * @param isError whether it is one even if no field depends on it
   */
  void addCapture(String slot, String what, boolean isError) {
    causes.put(new Missing.NoCapture(slot), new Cause("capture." + slot, what, isError));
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

  /** An error if it is one by itself or fields depend on it, else a note. */
  List<Finding> findings() {
    var findings = new ArrayList<Finding>();
    for (var cause : causes.values()) {
      var what = cause.fields == 0 ? cause.what : cause.what + "; " + dependents(cause.fields);
      findings.add(Finding.of(cause.isError || cause.fields > 0, cause.where, what));
    }
    return findings;
  }

  private static String dependents(int fields) {
    return fields == 1 ? "1 field depends on it" : fields + " fields depend on it";
  }
}
