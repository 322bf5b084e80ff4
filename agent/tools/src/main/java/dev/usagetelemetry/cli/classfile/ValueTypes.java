package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.profile.ExprText;
import dev.usagetelemetry.reflect.Texts;
import dev.usagetelemetry.reflect.Unwrapping;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which Java types can become which kinds of message fields, and which can be operands of a
 * sum, a comparison or a condition without failing at run time.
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

  /**
   * Returns whether a value of this type can become a message field of this kind. An unknown type
   * always fits.
   */
  public boolean fits(FieldKind kind, JavaType type) {
    if (type.isUnknown()) {
      return true;
    } else if (type.name().equals("void") || type.equals(JavaType.MADE_OF_TEXT)) {
      return false;
    }
    return kind.sentAs(Field.Span.NOW)
        .match(plain -> fitsPlain(plain, type), list -> fitsListed(list, type), foreign -> false);
  }

  private boolean fitsPlain(FieldType.Plain field, JavaType type) {
    return switch (field) {
      case WHOLE, USES, PEAK -> isNumber(type);
      case COUNT -> !isText(type) && !isFlag(type) && (isNumber(type) || hasSize(type));
      case FLAG -> isFlag(type);
      case VERSION -> true;
      case PSEUDONYM -> hasOwnToString(type);
      case VERSION_TALLY -> hasElements(type);
      case TIME_SPAN, ARCHITECTURE, COMPONENTS, RANDOM_ID -> false; // Only the agent adds these.
    };
  }

  private boolean fitsListed(FieldType.Listed field, JavaType type) {
    return switch (field.listing()) {
      case TOKEN -> hasText(type);
      case TALLY -> hasElements(type) && members.element(type).map(this::hasText).orElse(true);
      case USE_TALLY, VERSIONS, MEMBERS -> hasElements(type);
    };
  }

  private boolean hasElements(JavaType type) {
    return !isText(type) && !isFlag(type) && !isNumber(type) && mayHold(type);
  }

  /**
   * Returns whether a profile can count a value of this type: it may be a container, or is a type
   * outside the JDK that may have a {@code size()}.
   */
  public boolean hasSize(JavaType type) {
    return mayHold(type) || (!classes.isJdk(type.name()) && saysSize(type));
  }

  /**
   * Returns whether a value of this type may be an array, a collection or another container,
   * judging by the type and its known subtypes.
   */
  private boolean mayHold(JavaType type) {
    return members.element(type).isPresent()
        || classes.isA("java.util.ArrayList", type.name())
        || classes.subtypesOf(type.name()).stream()
            .anyMatch(below -> members.element(JavaType.of(below)).isPresent());
  }

  /**
   * Returns whether this type or one of its subtypes has a public {@code size()} that a profile may
   * call.
   */
  private boolean saysSize(JavaType type) {
    return !members.mayHaveSideEffects(type, "size", 0)
        && (declaresSize(type.name())
            || classes.subtypesOf(type.name()).stream().anyMatch(this::declaresSize));
  }

  private boolean declaresSize(String type) {
    return classes
        .methods(type)
        .anyMatch(method ->
            method.name().equals("size")
                && method.isPublic()
                && !method.isStatic()
                && method.descriptor().matches("\\(\\)[IJ]"));
  }

  /** Returns whether a value of this type may have a text that a profile can compare. */
  private boolean hasText(JavaType type) {
    return !members.isContainer(type) && !Texts.isAddress(type.name()) && hasOwnToString(type);
  }

  /**
   * Returns whether this type, a subtype or a supertype other than {@code Object} declares {@code
   * toString}. An interface, an abstract class and a class that cannot be found always count.
   */
  public boolean hasOwnToString(JavaType type) {
    return !type.isArray()
        && (type.isUnknown()
            || !classes.isConcrete(type.name())
            || classes.withSupers(type.name()).stream().anyMatch(ValueTypes::declaresToString)
            || classes.subtypesOf(type.name()).stream()
                .flatMap(below -> classes.find(below).stream())
                .anyMatch(ValueTypes::declaresToString));
  }

  private static boolean declaresToString(ClassShape shape) {
    return !shape.name().equals("java.lang.Object") && shape.declares("toString", 0);
  }

  public static boolean isNumber(JavaType type) {
    return NUMBERS.contains(type.name());
  }

  public static boolean isTime(JavaType type) {
    return isNumber(type) && type.name().startsWith("java.time.");
  }

  public static boolean isFlag(JavaType type) {
    return FLAGS.contains(type.name());
  }

  public static boolean isText(JavaType type) {
    return TEXTS.contains(type.name());
  }

  /**
   * Returns a wrong-type result if none of the operand's types can be a number, a duration or an
   * instant, and otherwise {@code found} unchanged.
   */
  public ResolvedType number(Expr operand, ResolvedType found) {
    return only(operand, found, this::mayBeNumber, Missing.Needed.NUMBER);
  }

  /**
   * Returns a wrong-type result if none of the operand's types can be a boolean, and otherwise
   * {@code found} unchanged.
   */
  public ResolvedType condition(Expr operand, ResolvedType found) {
    return only(
        operand,
        found,
        type -> ValueTypes.isFlag(type) || isAbove(type, "java.lang.Boolean"),
        Missing.Needed.FLAG);
  }

  /**
   * Returns a wrong-type result if none of the operand's types has a text, and otherwise {@code
   * found} unchanged.
   */
  public ResolvedType text(Expr operand, ResolvedType found) {
    return only(operand, found, this::hasText, Missing.Needed.TEXT);
  }

  /**
   * Returns a wrong-type result if the operand can never equal a text, a number or a flag on the
   * other side, and otherwise {@code found} unchanged. A text is read as a number or a flag.
   */
  public ResolvedType comparable(Expr operand, ResolvedType found, ResolvedType other) {
    if (!(found instanceof Types types && other instanceof Types others)
        || types.types().stream().anyMatch(this::mayBeText)) {
      return found;
    } else if (others.types().stream().allMatch(ValueTypes::isText)) {
      return text(operand, found);
    } else if (others.types().stream().allMatch(ValueTypes::isNumber)) {
      return number(operand, found);
    }
    return others.types().stream().allMatch(ValueTypes::isFlag) ? condition(operand, found) : found;
  }

  /** Guava's {@code Optional} counts, since the agent compares its content. */
  private boolean mayBeText(JavaType type) {
    return isText(type)
        || classes.isA(type.name(), "java.lang.CharSequence")
        || isAbove(type, "java.lang.String")
        || Unwrapping.isGuavaOptional(type.name());
  }

  private static ResolvedType only(
      Expr operand, ResolvedType found, Predicate<JavaType> wanted, Missing.Needed needed) {
    return found instanceof Types types
            && types.types().stream().noneMatch(type -> type.isUnknown() || wanted.test(type))
        ? new Missing.WrongType(ExprText.of(operand), types.first(), needed)
        : found;
  }

  private boolean mayBeNumber(JavaType type) {
    return ValueTypes.isNumber(type)
        || classes.isA(type.name(), "java.lang.Number")
        || COMPARABLE.stream().anyMatch(number -> isAbove(type, number));
  }

  /**
   * Returns whether {@code type} is the named class or a supertype of it, as {@code Comparable} is
   * of {@code Long}.
   */
  private boolean isAbove(JavaType type, String below) {
    return classes.isA(below, type.name());
  }
}
