package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ListedValues;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.classfile.ValueTypes;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Expr.Operator;
import dev.usagetelemetry.profile.ExprText;
import dev.usagetelemetry.profile.JdkReaders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the types of a profile's conditions and arithmetic. It also notes comparisons with a
 * value that never occurs, such as a misspelled enum constant.
 */
@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
final class ConditionResolver {

  private final TypeResolver resolver;
  private final ClassFiles classes;
  private final ValueTypes values;
  private final ListedValues listed;

  ConditionResolver(TypeResolver resolver, ClassFiles classes, ValueTypes values) {
    this.resolver = resolver;
    this.classes = classes;
    this.values = values;
    this.listed = new ListedValues(classes);
  }

  ResolvedType binary(Expr.Binary expr, @Nullable ResolvedType it) {
    return switch (expr.operator()) {
      case AND -> and(expr, it);
      case OR -> or(expr, it);
      case IN -> in(expr, it);
      case LESS, GREATER -> flagUnlessMissing(numbers(expr, it));
      case PLUS, MINUS -> numbers(expr, it);
      case EQUAL, UNEQUAL, STARTS, ENDS, CONTAINS -> compare(expr, it);
    };
  }

  private ResolvedType numbers(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = values.number(expr.left(), resolver.resolve(expr.left(), it));
    var right = values.number(expr.right(), resolver.resolve(expr.right(), it));
    return left instanceof Missing
        ? left
        : right instanceof Missing ? right : Types.of(JavaType.NUMBER);
  }

  private ResolvedType compare(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = resolver.resolve(expr.left(), it);
    var right = resolver.resolve(expr.right(), it);
    if (expr.operator() != Operator.EQUAL && expr.operator() != Operator.UNEQUAL) {
      return flagOfBoth(values.text(expr.left(), left), values.text(expr.right(), right));
    }
    return equality(expr, left, right);
  }

  /** Resolves {@code a = b}, or {@code a in b} with the type of the elements on the right. */
  private ResolvedType equality(Expr.Binary expr, ResolvedType left, ResolvedType right) {
    // Note both sides, and name a value that never occurs in preference to a wrong type.
    var leftNeverOccurs = noteEquality(right, expr.left(), expr);
    if (noteEquality(left, expr.right(), expr) || leftNeverOccurs) {
      return flagOfBoth(left, right);
    }
    return flagOfBoth(
        values.comparable(expr.left(), left, right), values.comparable(expr.right(), right, left));
  }

  private static ResolvedType flagOfBoth(ResolvedType left, ResolvedType right) {
    return left instanceof Missing ? left : flagUnlessMissing(right);
  }

  /**
   * If {@code with} is a literal, records whether {@code value} can ever equal it, so that {@code
   * check} can report a misspelled enum constant. Returns true if it cannot.
   */
  private boolean noteEquality(ResolvedType value, Expr with, Expr whole) {
    if (!(value instanceof Types types && with instanceof Expr.Literal literal)) {
      return false;
    }
    var whyNever = listed.whyNever(types.types(), literal.value());
    noteComparison(whole, whyNever);
    return whyNever != null;
  }

  private void noteComparison(Expr whole, @Nullable String whyNever) {
    resolver.notes().comparisons.add(ExprText.of(whole), whyNever);
  }

  private ResolvedType in(Expr.Binary expr, @Nullable ResolvedType it) {
    var found = resolver.resolve(expr.left(), it);
    if (expr.right() instanceof Expr.Literal literal && literal.value() instanceof List<?> texts) {
      noteListed(expr, found, texts);
      var isMany = found instanceof Types types && types.first().isMany();
      return flagUnlessMissing(isMany ? found : values.text(expr.left(), found));
    } else if (found instanceof Missing) {
      return found;
    }
    return equality(expr, found, resolver.elements(resolver.resolve(expr.right(), it), expr));
  }

  private void noteListed(Expr.Binary expr, ResolvedType found, List<?> texts) {
    if (found instanceof Types types) {
      for (var text : texts) {
        var one = new Expr.Binary(expr.left(), Operator.IN, new Expr.Literal(List.of(text)));
        noteComparison(one, listed.whyNever(types.types(), text));
      }
    }
  }

  /**
   * Resolves {@code a is CLASS} to a boolean, unless {@code a} cannot be resolved. An unknown
   * {@code CLASS} is only noted, for later checks.
   */
  ResolvedType is(Expr.Is expr, @Nullable ResolvedType it) {
    resolver.notes().operands.put(expr.className(), testedClass(expr.className()));
    return flagUnlessMissing(resolver.resolve(expr.of(), it));
  }

  private ResolvedType testedClass(String name) {
    if (classes.find(name).isPresent() || JdkReaders.isJdk(name)) {
      return Types.of(JavaType.of(name));
    }
    var nested = classes.nested(name);
    return new Missing.NoTestedClass(
        name, nested == null ? classes.suggestName(name) : " (did you mean " + nested + "?)");
  }

  ResolvedType unary(Expr.Unary expr, @Nullable ResolvedType it) {
    return switch (expr.question()) {
      case NOT -> flagUnlessMissing(condition(expr.of(), it));
      case EXISTS -> exists(expr.of(), it);
      case FLAG -> resolver.parsedFromText(expr.of(), it, JavaType.BOOLEAN);
    };
  }

  private ResolvedType exists(Expr expr, @Nullable ResolvedType it) {
    if (resolver.alternative(expr, it) instanceof Missing missing) {
      resolver.notes().testedWithExists.add(missing);
    }
    return Types.of(JavaType.BOOLEAN);
  }

  private ResolvedType and(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = condition(expr.left(), it);
    return left instanceof Missing ? left : flagUnlessMissing(condition(expr.right(), it));
  }

  /**
   * Resolves the type of {@code a or b}. One side may be absent from this version of the server,
   * but a side that exists must be a boolean.
   */
  private ResolvedType or(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = resolver.operand(expr.left(), it);
    var right = resolver.operand(expr.right(), it);
    if (left instanceof Missing && right instanceof Missing) {
      return right;
    }
    var one = left instanceof Missing ? left : values.condition(expr.left(), left);
    var other = right instanceof Missing ? right : values.condition(expr.right(), right);
    if (one != left) {
      return one;
    }
    return other == right ? Types.of(JavaType.BOOLEAN) : other;
  }

  ResolvedType choice(Expr.Choice expr, @Nullable ResolvedType it) {
    if (condition(expr.condition(), it) instanceof Missing missing) {
      return missing;
    }
    var otherwise = expr.otherwise();
    if (otherwise != null && testsForWhatIsMissing(expr.condition(), it)) {
      // This version of the server lacks what the condition tests with "exists", so only the "else"
      // branch applies.
      return resolver.resolve(otherwise, it);
    } else if (otherwise != null) {
      return resolver.operand(expr.value(), it).or(resolver.operand(otherwise, it));
    }
    // In "a if b is CLASS" without "else", a missing class makes the condition always false, so
    // there is no value.
    return expr.condition() instanceof Expr.Is is
            && testedClass(is.className()) instanceof Missing missing
        ? missing
        : resolver.resolve(expr.value(), it);
  }

  private boolean testsForWhatIsMissing(Expr condition, @Nullable ResolvedType it) {
    return condition instanceof Expr.Unary test
        && test.question() == Expr.Question.EXISTS
        && resolver.alternative(test.of(), it) instanceof Missing;
  }

  ResolvedType condition(Expr expr, @Nullable ResolvedType it) {
    return values.condition(expr, resolver.resolve(expr, it));
  }

  static ResolvedType flagUnlessMissing(ResolvedType found) {
    return found instanceof Missing ? found : Types.of(JavaType.BOOLEAN);
  }
}
