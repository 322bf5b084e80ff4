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
   * The expressions whose type the class files do not give, so that the fields and calls on them
   * could not be fully checked.
   */
  public final Set<String> untyped = new LinkedHashSet<>();

  /**
   * The fields and calls in a profile that the agent would refuse to read, each with the reason.
   */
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
   * it has a value without it, such as an argument of {@code count} or one side of {@code or}.
   */
  public final Map<String, ResolvedType> operands = new LinkedHashMap<>();

  /** The members that the class named in {@code getBean} lacks, but that a subclass may have. */
  public final Set<String> ofSubclasses = new LinkedHashSet<>();

  public final ComparisonCheck comparisons = new ComparisonCheck();

  /**
   * Returns the optional operands, such as one side of {@code or}, that do not resolve in this
   * version of the server, by their text. It leaves out those that the profile tests with {@code
   * exists}.
   */
  public Map<String, Missing> skippedOperands() {
    var skipped = new LinkedHashMap<String, Missing>();
    operands.forEach((text, found) -> {
      if (found instanceof Missing missing && !isTestedFor(missing)) {
        skipped.put(text, missing);
      }
    });
    return skipped;
  }

  public boolean resolves(String operand) {
    return operands.get(operand) instanceof ResolvedType.Types;
  }

  /**
   * Returns whether the profile tests with {@code exists} for this member or class, and so expects
   * that it may be missing.
   */
  public boolean isTestedFor(Missing missing) {
    return testedWithExists.contains(
        missing instanceof Missing.NoTestedClass type ? new Missing.NoClass(type.name()) : missing);
  }
}
