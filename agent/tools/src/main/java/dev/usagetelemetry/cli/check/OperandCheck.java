package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.ResolutionNotes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds operands that the agent would silently skip, which gives a wrong value: without {@code
 * observers}, {@code count(voters, observers)} counts only the voters.
 */
final class OperandCheck {
  /** The hint that follows an error about a name that no version has. */
  static final String ALTERNATIVES =
      "; if only other versions have it, give the field or a let an array of alternatives, or test it with \"exists\"";

  private OperandCheck() {}

  /**
   * Reports operands that the agent would silently skip, such as an unresolved side of {@code or}.
   * One that no server version has is an error. A version that skips all that another skips, and
   * more, is reported as a difference.
   */
  static List<Finding> findings(
      String where, Map<String, ResolutionNotes> byVersion, CommonCauses causes) {
    var findings = new ArrayList<Finding>();
    var skipped = new LinkedHashMap<String, Map<String, Missing>>();
    byVersion.forEach((version, notes) -> skipped.put(version, notes.skippedOperands()));
    var nowhere = new LinkedHashMap<String, Missing>();
    skipped.values().forEach(operands -> operands.forEach(nowhere::putIfAbsent));
    nowhere
        .keySet()
        .removeIf(
            operand -> byVersion.values().stream().anyMatch(notes -> notes.resolves(operand)));
    for (var missing : nowhere.values()) {
      if (!causes.explain(missing)) {
        findings.add(
            Finding.error(where, "resolves in no version: " + missing.why() + ALTERNATIVES));
      }
    }
    skipped.values().forEach(operands -> operands.keySet().removeAll(nowhere.keySet()));
    skipped.forEach((version, operands) -> {
      if (skipped.values().stream().anyMatch(others -> skipsMore(operands, others))) {
        var why = operands.values().iterator().next().why();
        findings.add(
            Finding.differs(where, "skips an operand in " + version + ": " + why, version));
      }
    });
    return findings;
  }

  /**
   * Returns whether the first map of unresolved operands has all keys of the second, and more. If
   * two server versions merely lack different operands, a member was probably renamed and the
   * profile names both.
   */
  private static boolean skipsMore(Map<String, Missing> ofOne, Map<String, Missing> ofOther) {
    return ofOne.size() > ofOther.size() && ofOne.keySet().containsAll(ofOther.keySet());
  }
}
