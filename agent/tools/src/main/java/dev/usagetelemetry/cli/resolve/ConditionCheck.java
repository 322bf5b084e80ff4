package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the conditions of a profile: whether they can be evaluated, and whether they can ever
 * hold. {@link Paths} checks the expressions that lead to values.
 */
abstract class ConditionCheck implements Expr.Visitor<ResolvedType, ResolvedType> {

  final ClassFiles classes;
  final ValueTypes values;
  final ListedValues listed;
  final DeclaredMembers members;

  /** What was noticed since the notes were last taken. */
  PathNotes followed = new PathNotes();

  ConditionCheck(ClassFiles classes, DeclaredMembers members) {
    this.classes = classes;
    this.values = new ValueTypes(classes, members);
    this.listed = new ListedValues(classes);
    this.members = members;
  }

  /** Where an expression leads, from the current element if there is one. */
  abstract ResolvedType follow(Expr expr, @Nullable ResolvedType it);

  /** The same for one of several. If it leads nowhere, the operands inside it do not matter. */
  final ResolvedType alternative(Expr expr, @Nullable ResolvedType it) {
    var before = new LinkedHashMap<>(followed.operands);
    var found = follow(expr, it);
    if (found instanceof Missing) {
      followed.operands.clear();
      followed.operands.putAll(before);
    }
    return found;
  }

  /** The same for an operand that the agent skips if it is absent. */
  final ResolvedType operand(Expr expr, @Nullable ResolvedType it) {
    var found = alternative(expr, it);
    followed.operands.merge(ExprText.of(expr), found, ResolvedType::or);
    return found;
  }

  @Override
  public ResolvedType binary(Expr.Binary expr, @Nullable ResolvedType it) {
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
    var left = values.number(expr.left(), follow(expr.left(), it));
    var right = values.number(expr.right(), follow(expr.right(), it));
    return left instanceof Missing
        ? left
        : right instanceof Missing ? right : Types.of(JavaType.NUMBER);
  }

  private ResolvedType compare(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = follow(expr.left(), it);
    var right = follow(expr.right(), it);
    if (expr.operator() == Operator.EQUAL || expr.operator() == Operator.UNEQUAL) {
      noteEquality(left, expr.right(), expr);
      noteEquality(right, expr.left(), expr);
    }
    return left instanceof Missing ? left : flagUnlessMissing(right);
  }

  /** Notes a comparison of a value with a literal. */
  private void noteEquality(ResolvedType value, Expr with, Expr whole) {
    if (value instanceof Types types && with instanceof Expr.Literal literal) {
      noteComparison(whole, listed.whyNever(types.types(), literal.value()));
    }
  }

  /**
   * Notes a comparison.
   *
   * @param whyNever why it never holds; null if it may
   */
  final void noteComparison(Expr whole, @Nullable String whyNever) {
    followed.compared.add(ExprText.of(whole), whyNever);
  }

  private ResolvedType in(Expr.Binary expr, @Nullable ResolvedType it) {
    var found = follow(expr.left(), it);
    if (expr.right() instanceof Expr.Literal literal && literal.value() instanceof List<?> texts) {
      noteListed(expr, found, texts);
      return flagUnlessMissing(found);
    } else if (found instanceof Missing) {
      return found;
    }
    var each = elements(follow(expr.right(), it), expr);
    noteEquality(each, expr.left(), expr);
    return flagUnlessMissing(each);
  }

  private void noteListed(Expr.Binary expr, ResolvedType found, List<?> texts) {
    if (found instanceof Types types) {
      for (var text : texts) {
        var one = new Expr.Binary(expr.left(), Operator.IN, new Expr.Literal(List.of(text)));
        noteComparison(one, listed.whyNever(types.types(), text));
      }
    }
  }

  /** With a missing class, the answer is "false". */
  @Override
  public ResolvedType is(Expr.Is expr, @Nullable ResolvedType it) {
    followed.operands.put(expr.className(), testedClass(expr.className()));
    return flagUnlessMissing(follow(expr.of(), it));
  }

  /** The class after {@code is}. A dot before the name of a nested class is a common mistake. */
  final ResolvedType testedClass(String name) {
    if (classes.find(name).isPresent() || JdkReaders.isJdk(name)) {
      return Types.of(JavaType.of(name));
    }
    var nested = classes.nested(name);
    return new Missing.NoTestedClass(
        name, nested == null ? classes.suggestName(name) : " (did you mean " + nested + "?)");
  }

  @Override
  public ResolvedType unary(Expr.Unary expr, @Nullable ResolvedType it) {
    return switch (expr.question()) {
      case NOT -> flagUnlessMissing(condition(expr.of(), it));
      case EXISTS -> exists(expr.of(), it);
      case FLAG -> ofText(expr.of(), it, JavaType.BOOLEAN);
    };
  }

  /** A missing member gives the answer "false". A member that no version has is worth a note. */
  private ResolvedType exists(Expr expr, @Nullable ResolvedType it) {
    if (alternative(expr, it) instanceof Missing missing) {
      followed.tested.add(missing);
    }
    return Types.of(JavaType.BOOLEAN);
  }

  private ResolvedType and(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = condition(expr.left(), it);
    return left instanceof Missing ? left : flagUnlessMissing(condition(expr.right(), it));
  }

  /** If one side leads nowhere, the other one decides. A side that is not a condition fails. */
  private ResolvedType or(Expr.Binary expr, @Nullable ResolvedType it) {
    var left = operand(expr.left(), it);
    var right = operand(expr.right(), it);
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

  /** The types of a container's elements; missing if it is no container. */
  final ResolvedType elements(ResolvedType container, Expr whole) {
    if (!(container instanceof Types types)) {
      return container;
    }
    var found = types.stepped(type -> members.element(type).map(Set::of).orElse(Set.of()));
    return found.isEmpty()
        ? new Missing.WrongType(ExprText.of(whole), types.first(), Missing.Needed.CONTAINER)
        : new Types(found);
  }

  /** An operand that has to be true or false. */
  final ResolvedType condition(Expr expr, @Nullable ResolvedType it) {
    return values.condition(expr, follow(expr, it));
  }

  /** What a text says: a number, or true or false. */
  final ResolvedType ofText(Expr text, @Nullable ResolvedType it, JavaType result) {
    if (!(follow(text, it) instanceof Types types)) {
      return follow(text, it);
    }
    return types.types().stream().anyMatch(JavaType::isMany)
        ? Types.of(JavaType.many(result))
        : Types.of(result);
  }

  static ResolvedType flagUnlessMissing(ResolvedType found) {
    return found instanceof Missing ? found : Types.of(JavaType.BOOLEAN);
  }
}
