package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** What was noticed in one version while expressions were followed. */
public final class PathNotes {

  /** The paths at which the types ended: the class files do not tell what comes after them. */
  public final Set<String> lost = new LinkedHashSet<>();

  /** The steps that a profile cannot take. */
  public final Set<String> refused = new LinkedHashSet<>();

  /** The methods that do more than their names say, and what they do. */
  public final Set<String> acting = new LinkedHashSet<>();

  /** What the profile tests for with {@code exists}, and this version does not have. */
  public final Set<Missing> tested = new LinkedHashSet<>();

  /**
   * Where each operand leads, by its text, if the expression around it has a value without it: an
   * argument of a function, a side of an {@code or}, a branch of an {@code if}, a tested class.
   */
  public final Map<String, ResolvedType> operands = new LinkedHashMap<>();

  /** The comparisons that were made. */
  public final ComparisonCheck compared = new ComparisonCheck();

  /** The operands that lead nowhere, except those that the profile expects to be missing. */
  public Map<String, Missing> skippedOperands() {
    var skipped = new LinkedHashMap<String, Missing>();
    operands.forEach(
        (text, found) -> {
          if (found instanceof Missing missing && !isTestedFor(missing)) {
            skipped.put(text, missing);
          }
        });
    return skipped;
  }

  /** Whether an operand leads somewhere in this version. */
  public boolean resolves(String operand) {
    return operands.get(operand) instanceof ResolvedType.Types;
  }

  /** Whether the expression asks with {@code exists} for what is missing. */
  public boolean isTestedFor(Missing missing) {
    return tested.contains(
        missing instanceof Missing.NoTestedClass type ? new Missing.NoClass(type.name()) : missing);
  }
}
