package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.classfile.ValueTypes;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.ExprText;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the types of a profile's expressions on containers, such as {@code [*]}, {@code [where
 * ...]} and {@code count(...)}.
 */
final class ContainerResolver {

  private final TypeResolver resolver;
  private final DeclaredMembers members;
  private final ValueTypes values;
  private final LookupCheck lookups;

  ContainerResolver(
      TypeResolver resolver, ClassFiles classes, DeclaredMembers members, ValueTypes values) {
    this.resolver = resolver;
    this.members = members;
    this.values = values;
    this.lookups = new LookupCheck(classes);
  }

  ResolvedType elements(ResolvedType container, Expr whole) {
    if (!(container instanceof Types types)) {
      return container;
    }
    var found = types.stepped(type -> members.element(type).map(Set::of).orElse(Set.of()));
    return found.isEmpty()
        ? new Missing.WrongType(ExprText.of(whole), types.first(), Missing.Needed.CONTAINER)
        : new Types(found);
  }

  ResolvedType each(Expr.Each expr, @Nullable ResolvedType it) {
    var of = resolver.resolve(expr.of(), it);
    // In "a[*]", if "a" yields several containers, the result has the elements of all of them.
    var inside = elements(of.map(JavaType::each), expr).map(JavaType::many);
    // A capture with "keep": "all" already yields all its objects, so [*] after it changes nothing
    // unless they are containers.
    var isSet =
        expr.of() instanceof Expr.Name && of instanceof Types types && types.first().isMany();
    return isSet && inside instanceof Missing ? of : inside;
  }

  /**
   * Resolves the type of {@code a[0]} or {@code a['key']}, and notes a key that a map with enum
   * keys can never have.
   */
  ResolvedType at(Expr.At expr, @Nullable ResolvedType it) {
    var of = resolver.resolve(expr.of(), it);
    if (of instanceof Types types && isAmbiguousIndex(expr, types)) {
      return new Missing.WrongType(ExprText.of(expr), types.first(), Missing.Needed.ONE_CONTAINER);
    }
    if (!(of instanceof Types types) || !(expr.key().value() instanceof String key)) {
      return elements(of, expr);
    }
    var found = new LinkedHashSet<JavaType>();
    for (var type : types.types()) {
      members.keyed(type).ifPresent(found::add);
      var never = lookups.whyNever(type.each(), "get", 1, key);
      resolver.notes().comparisons.add(ExprText.of(expr), never);
    }
    return found.isEmpty()
        ? new Missing.WrongType(ExprText.of(expr), types.first(), Missing.Needed.KEYS)
        : new Types(found);
  }

  private boolean isAmbiguousIndex(Expr.At expr, Types of) {
    return expr.key().value() instanceof Integer
        && expr.followsStepOnEach()
        && of.types().stream().allMatch(type -> type.isMany() && members.isContainer(type.each()));
  }

  ResolvedType quantified(Expr.Quantified expr, @Nullable ResolvedType it) {
    var element = elementsWithCondition(expr, it);
    return expr.quantifier() == Expr.Quantifier.WHERE
        ? element.map(JavaType::many)
        : ConditionResolver.flagUnlessMissing(element);
  }

  private ResolvedType elementsWithCondition(Expr.Quantified expr, @Nullable ResolvedType it) {
    var element = elements(resolver.resolve(expr.of(), it), expr);
    if (element instanceof Missing) {
      return element;
    }
    return resolver.condition(expr.condition(), element) instanceof Missing missing
        ? missing
        : element;
  }

  /**
   * Resolves the type of a function such as {@code count(a, b)}. Arguments that this version of the
   * server lacks are skipped, as long as one remains.
   */
  ResolvedType aggregate(Expr.Aggregate aggregate, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var operand : aggregate.of()) {
      var found = resolver.operand(operand, it);
      if (found instanceof Types types
          && takesNumbers(aggregate.function())
          && values.number(operand, elementsOrSelf(types)) instanceof Missing missing) {
        return missing;
      }
      all = all.or(found);
    }
    if (!(all instanceof Types types)) {
      return all;
    }
    return switch (aggregate.function()) {
      case COUNT -> counted(types, aggregate);
      case SUM, MIN, MAX -> Types.of(JavaType.NUMBER);
      case SIMPLENAME -> types.oneForEach(JavaType.STRING);
      case FIRST -> elementsOrSelf(types);
      case UNION, DISTINCT -> elementsOrSelf(types).map(JavaType::many);
    };
  }

  private static boolean takesNumbers(Expr.Function function) {
    return switch (function) {
      case SUM, MIN, MAX -> true;
      case COUNT, FIRST, UNION, DISTINCT, SIMPLENAME -> false;
    };
  }

  private ResolvedType counted(Types types, Expr whole) {
    return types.types().stream().anyMatch(values::hasSize)
        ? Types.of(JavaType.NUMBER)
        : elements(types, whole);
  }

  ResolvedType elementsOrSelf(Types types) {
    return types.map(type -> members.element(type).orElse(type));
  }
}
