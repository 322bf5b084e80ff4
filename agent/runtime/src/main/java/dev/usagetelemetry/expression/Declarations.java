package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.reflect.DeclaredType;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Members;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Learns from the server's declarations which class a method expects where Java has erased it. For
 * a field {@code Set<Feature> disabled}, the text in {@code disabled.contains('TLS')} means a
 * {@code Feature}.
 */
final class Declarations {

  /** What was learned for one step of an expression, and the circumstances in which it holds. */
  private record Learned(
      Expr step,
      Class<?> target,
      @Nullable Expr container,
      @Nullable Class<?> element,
      List<Class<?>> parameters) {}

  /** The functions whose result consists of their operands' elements. */
  private static final List<Expr.Function> SELECTIONS =
      List.of(Expr.Function.FIRST, Expr.Function.UNION, Expr.Function.DISTINCT);

  private final Readings readings;
  private final Evaluation evaluation;
  private final Members members;

  /** The newest comes first, since a loop over many elements asks for it again and again. */
  private final List<Learned> cache = new CopyOnWriteArrayList<>();

  Declarations(Readings readings, Evaluation evaluation, Members members) {
    this.readings = readings;
    this.evaluation = evaluation;
    this.members = members;
  }

  /**
   * Returns the class that is meant for each argument of a call, with {@code Object} where no
   * declaration says it. Returns none if the method has no erased parameter.
   *
   * @param step a call or {@code [key]}, whose first operand has given {@code target}
   */
  @SuppressWarnings("ReferenceEquality") // A record's equals() would load many classes.
  List<Class<?>> parameters(
      Expr step, @Nullable Element it, Object target, String method, Object[] arguments) {
    var container = it == null ? null : it.container();
    var element = it == null ? null : it.value().getClass();
    for (var known : cache) {
      if (known.step() == step
          && known.target() == target.getClass()
          && known.container() == container
          && known.element() == element) {
        return known.parameters();
      }
    }
    var parameters = learn(step.operands().get(0), it, target, method, arguments);
    cache.add(0, new Learned(step, target.getClass(), container, element, parameters));
    return parameters;
  }

  private List<Class<?>> learn(
      Expr receiver, @Nullable Element it, Object target, String method, Object[] arguments) {
    var erased =
        target instanceof Map<?, ?> && Lookups.readsValue(method, arguments)
            ? new Class<?>[] {Object.class}
            : members.parameterTypes(target, method, arguments);
    if (!Arrays.asList(erased).contains(Object.class)) {
      return List.of();
    }
    var meant = new Class<?>[erased.length];
    Arrays.fill(meant, Object.class);
    try {
      var declared = each(typeOf(receiver, it));
      var actual = DeclaredType.of(target.getClass());
      for (var i = 0; i < erased.length; i++) {
        if (erased[i] == Object.class) {
          var type = declared.parameter(method, arguments.length, i);
          meant[i] = (type.isKnown() ? type : actual.parameter(method, arguments.length, i)).raw();
        }
      }
    } catch (TypeNotPresentException | MalformedParameterizedTypeException | LinkageError unread) {
      // A declaration names a class that the server lacks, so the parameters stay unknown.
    }
    return List.of(meant);
  }

  private DeclaredType typeOf(Expr expr, @Nullable Element it) {
    if (expr instanceof Expr.Field || expr instanceof Expr.Call) {
      return ofMember(expr, expr.operands().get(0), it);
    } else if (expr instanceof Expr.Name name) {
      return ofName(name.name(), it);
    } else if (expr instanceof Expr.It && it != null && it.container() != null) {
      return element(typeOf(it.container(), it.outer()));
    } else if (expr instanceof Expr.Each each) {
      return many(element(each(typeOf(each.of(), it))));
    } else if (expr instanceof Expr.Quantified where) {
      return many(element(typeOf(where.of(), it)));
    } else if (expr instanceof Expr.At at) {
      var of = typeOf(at.of(), it);
      return isMany(of) && at.key().value() instanceof String
          ? many(element(each(of)))
          : element(of);
    } else if (expr instanceof Expr.Choice choice) {
      var holds = Boolean.TRUE.equals(evaluation.test(choice.condition(), it));
      var chosen = holds ? choice.value() : choice.otherwise();
      return chosen == null ? DeclaredType.UNKNOWN : typeOf(chosen, it);
    } else if (expr instanceof Expr.Aggregate all && SELECTIONS.contains(all.function())) {
      var type = common(all.of().stream().map(of -> element(typeOf(of, it))).toList());
      return all.function() == Expr.Function.FIRST ? type : many(type);
    }
    return DeclaredType.UNKNOWN;
  }

  private DeclaredType ofName(String name, @Nullable Element it) {
    var let = readings.let(name);
    for (var i = 0; let != null && i < let.size(); i++) {
      if (i == let.size() - 1 || readings.evaluate(let.get(i), it) != null) {
        return typeOf(let.get(i), it);
      }
    }
    return ofCapture(name);
  }

  /** Returns the type that all hooked methods of a capture declare for the value that it takes. */
  private DeclaredType ofCapture(String name) {
    var types = new ArrayList<DeclaredType>();
    for (var hook : readings.hooks) {
      var owner =
          hook.slot().equals(name) && hook.effect() != Hook.Effect.DROP
              ? evaluation.loadedClass(hook.className())
              : null;
      if (owner == null) {
        continue;
      }
      var taken = hook.valueToCapture();
      for (var declared : DeclaredType.of(owner).valuesAt(hook::matches, taken.argument())) {
        var type = declared;
        for (var field :
            taken.fields().isEmpty() ? new String[0] : taken.fields().split("[.]", -1)) {
          type = type.field(field);
        }
        types.add(
            hook.effect() == Hook.Effect.KEEP_ALL ? many(type.unwrapped()) : type.unwrapped());
      }
    }
    return common(types);
  }

  private static DeclaredType common(List<DeclaredType> types) {
    return new HashSet<>(types).size() == 1 ? types.get(0) : DeclaredType.UNKNOWN;
  }

  /**
   * Returns the type of a field or of a method's result. If the receiver's declared type lacks the
   * member, the receiver's own class decides; for several receivers, all their classes must agree.
   */
  private DeclaredType ofMember(Expr step, Expr receiver, @Nullable Element it) {
    if (receiver instanceof Expr.Static root) {
      var owner = evaluation.staticClass(root, it);
      return owner == null ? DeclaredType.UNKNOWN : member(DeclaredType.of(owner), step);
    }
    var declared = typeOf(receiver, it);
    var type = member(each(declared), step);
    if (type.isKnown()) {
      return isMany(declared) ? many(type) : type;
    }
    var value = readings.evaluate(receiver, it);
    if (!(value instanceof ManyValues several)) {
      return value == null ? type : member(DeclaredType.of(value.getClass()), step);
    }
    var seen = new HashSet<Class<?>>();
    for (var item : several.items()) {
      if (seen.add(item.getClass())) {
        var ofItem = member(DeclaredType.of(item.getClass()), step);
        if (type.isKnown() && ofItem.isKnown() && !type.equals(ofItem)) {
          return DeclaredType.UNKNOWN;
        }
        type = type.isKnown() ? type : ofItem;
      }
    }
    return many(type);
  }

  private static DeclaredType member(DeclaredType owner, Expr step) {
    var type =
        step instanceof Expr.Call call
            ? owner.result(call.method(), call.arguments().size())
            : owner.field(((Expr.Field) step).name());
    return type.unwrapped();
  }

  private static DeclaredType element(DeclaredType container) {
    return container.element().unwrapped();
  }

  private static DeclaredType many(DeclaredType each) {
    return new DeclaredType(ManyValues.class, List.of(each));
  }

  private static boolean isMany(DeclaredType type) {
    return type.raw() == ManyValues.class;
  }

  private static DeclaredType each(DeclaredType type) {
    return isMany(type) ? type.element() : type;
  }
}
