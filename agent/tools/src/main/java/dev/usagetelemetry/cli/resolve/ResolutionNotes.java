package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Collects the problems that are noticed while a profile's expressions are resolved against one
 * version of the server.
 */
public final class ResolutionNotes {

  /**
   * The expressions whose type the class files do not give, so that the steps after them could not
   * be checked.
   */
  public final Set<String> untyped = new LinkedHashSet<>();

  /** The steps that the agent would refuse at run time, each with the reason. */
  public final Set<String> refused = new LinkedHashSet<>();

  /**
   * The calls whose method body does more than read, each with a description of its side effect.
   */
  public final Set<String> sideEffects = new LinkedHashSet<>();

  /**
   * The members and classes that the profile tests with {@code exists}, and that this version
   * lacks.
   */
  public final Set<Missing> testedWithExists = new LinkedHashSet<>();

  /**
   * The type of each optional operand, by its text. An operand is optional if the expression around
   * it still has a value without it: an argument of a function, a side of {@code or}, a branch of
   * {@code if}, or the class after {@code is}.
   */
  public final Map<String, ResolvedType> operands = new LinkedHashMap<>();

  public final ComparisonCheck comparisons = new ComparisonCheck();

  /**
   * Returns the optional operands, such as one side of {@code or}, that name a class or member
   * which this version of the server lacks, by their text. It leaves out operands that the profile
   * tests with {@code exists}.
   */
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

  /**
   * Returns whether this optional operand, such as one side of {@code or}, was resolved to a type
   * in this version of the server.
   */
  public boolean resolves(String operand) {
    return operands.get(operand) instanceof ResolvedType.Types;
  }

  /** Returns whether the expression tests with {@code exists} for this missing member or class. */
  public boolean isTestedFor(Missing missing) {
    return testedWithExists.contains(
        missing instanceof Missing.NoTestedClass type ? new Missing.NoClass(type.name()) : missing);
  }
}
