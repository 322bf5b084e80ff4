package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field.Kind;
import dev.usagetelemetry.profile.ExprText;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells which Java types can become which values of the message, as far as class files tell, and
 * which can be operands: sums and order need numbers, conditions need true or false. With any other
 * type, the expression fails in the server's JVM, so here it leads nowhere.
 */
public final class ValueTypes {

  private static final Set<String> TEXTS =
      Set.of("java.lang.String", "java.lang.CharSequence", "char", "java.lang.Character");

  private static final Set<String> FLAGS = Set.of("boolean", "java.lang.Boolean");

  private static final List<String> COMPARABLE =
      List.of("java.lang.Long", "java.time.Duration", "java.time.Instant");

  private static final Set<String> NUMBERS =
      Set.of(
          "byte",
          "short",
          "int",
          "long",
          "float",
          "double",
          "java.lang.Byte",
          "java.lang.Short",
          "java.lang.Integer",
          "java.lang.Long",
          "java.lang.Float",
          "java.lang.Double",
          "java.lang.Number",
          "java.math.BigInteger",
          "java.math.BigDecimal",
          "java.util.concurrent.atomic.LongAdder",
          "java.util.concurrent.atomic.LongAccumulator",
          "java.time.Duration",
          "java.time.Instant");

  private final ClassFiles classes;
  private final DeclaredMembers members;

  public ValueTypes(ClassFiles classes, DeclaredMembers members) {
    this.classes = classes;
    this.members = members;
  }

  /** Whether a type can become such a value; an unknown type can. */
  public boolean fits(Kind kind, JavaType type) {
    if (type.isUnknown()) {
      return true;
    } else if (type.name().equals("void") || type.equals(JavaType.MADE_OF_TEXT)) {
      return false;
    } else if (kind instanceof Kind.Whole) {
      return isNumber(type);
    } else if (kind instanceof Kind.Flag) {
      return isFlag(type);
    } else if (kind instanceof Kind.Count) {
      return !isText(type) && !isFlag(type) && (isNumber(type) || hasSize(type));
    } else if (kind.isList()) {
      return !isText(type) && !isFlag(type) && !isNumber(type) && mayHold(type);
    }
    return true;
  }

  /** Whether {@code count} works for this type. */
  public boolean hasSize(JavaType type) {
    return mayHold(type) || (!classes.isJdk(type.name()) && saysSize(type));
  }

  /** A container, or a supertype of one. */
  private boolean mayHold(JavaType type) {
    return members.element(type).isPresent()
        || classes.isA("java.util.ArrayList", type.name())
        || classes.subtypesOf(type.name()).stream()
            .anyMatch(below -> members.element(JavaType.of(below)).isPresent());
  }

  /** A public {@code size()}, of the type itself or of one that implements it. */
  private boolean saysSize(JavaType type) {
    return !members.mayHaveSideEffects(type, "size", 0)
        && (declaresSize(type.name())
            || classes.subtypesOf(type.name()).stream().anyMatch(this::declaresSize));
  }

  private boolean declaresSize(String type) {
    return classes
        .methods(type)
        .anyMatch(
            method ->
                method.name().equals("size")
                    && method.isPublic()
                    && !method.isStatic()
                    && method.descriptor().matches("\\(\\)[IJ]"));
  }

  public static boolean isNumber(JavaType type) {
    return NUMBERS.contains(type.name());
  }

  public static boolean isFlag(JavaType type) {
    return FLAGS.contains(type.name());
  }

  public static boolean isText(JavaType type) {
    return TEXTS.contains(type.name());
  }

  /** As the profile names it. */
  public static String name(Kind kind) {
    if (kind instanceof Kind.Whole) {
      return "number";
    } else if (kind instanceof Kind.Flag) {
      return "flag";
    } else if (kind instanceof Kind.Count) {
      return "count";
    } else if (kind instanceof Kind.Tally || kind instanceof Kind.VersionTally) {
      return "tally";
    } else if (kind instanceof Kind.Members) {
      return "members";
    }
    return kind instanceof Kind.Versions ? "versions" : "version";
  }

  /** An operand that can be a number, as far as class files tell. */
  public ResolvedType number(Expr operand, ResolvedType found) {
    return only(operand, found, this::mayBeNumber, " is not a number");
  }

  /** An operand that can be true or false. */
  public ResolvedType condition(Expr operand, ResolvedType found) {
    return only(
        operand,
        found,
        type -> ValueTypes.isFlag(type) || isAbove(type, "java.lang.Boolean"),
        " is neither true nor false");
  }

  private static ResolvedType only(
      Expr operand, ResolvedType found, Predicate<JavaType> wanted, String what) {
    return found instanceof Types types
            && types.types().stream().noneMatch(type -> type.isUnknown() || wanted.test(type))
        ? new Missing(ExprText.of(operand) + ": " + types.first() + what)
        : found;
  }

  private boolean mayBeNumber(JavaType type) {
    return ValueTypes.isNumber(type)
        || classes.isA(type.name(), "java.lang.Number")
        || COMPARABLE.stream().anyMatch(number -> isAbove(type, number));
  }

  /** For example, a {@code Comparable} may be a number. */
  private boolean isAbove(JavaType type, String below) {
    return classes.isA(below, type.name());
  }
}
