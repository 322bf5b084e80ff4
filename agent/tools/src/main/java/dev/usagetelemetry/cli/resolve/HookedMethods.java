package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape.Method;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import dev.usagetelemetry.cli.classfile.ListedValues;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.classfile.Signature;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Taken;
import dev.usagetelemetry.model.Profile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the methods of one version that hooks match, and the types of the values that they take.
 */
public final class HookedMethods {

  private final ClassFiles classes;
  private final DeclaredMembers members;

  HookedMethods(ClassFiles classes, DeclaredMembers members) {
    this.classes = classes;
    this.members = members;
  }

  /** The types of the values that a hook takes, for each method that it matches; may be empty. */
  public Set<JavaType> capturedTypes(Hook hook) {
    return matchingMethods(hook)
        .filter(method -> mayHold(hook, method))
        .flatMap(method -> typesAt(hook, hook.valueToCapture(), method).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * Why the value that a hook takes can never have a text.
   *
   * @return an empty text if it can; nothing if this version does not have the hook
   */
  public Stream<String> whyNeverTaken(Hook hook, String text) {
    var types = capturedTypes(hook);
    return types.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Objects.requireNonNullElse(new ListedValues(classes).whyNever(types, text), ""));
  }

  /** The methods that a hook names, whatever it takes there. */
  Stream<Method> matchingMethods(Hook hook) {
    return classes.find(hook.className()).stream()
        .flatMap(shape -> shape.methods().stream())
        .filter(method -> method.hasBody() && fits(hook, method));
  }

  /** The classes that say "started", as far as this version has them. */
  ResolvedType started(Profile profile) {
    ResolvedType all = new Missing.NoStart();
    for (var hook : profile.hooks()) {
      if (hook.meaning() == Hook.Meaning.STARTED && !capturedTypes(hook).isEmpty()) {
        all = all.or(Types.of(JavaType.of(hook.className())));
      }
    }
    return all;
  }

  /** The types that a capture of a profile holds in this version. */
  ResolvedType captured(Profile profile, String slot) {
    ResolvedType all = new Missing.NoCapture(slot);
    for (var hook : profile.hooks()) {
      if (hook.slot().equals(slot) && hook.effect() != Hook.Effect.DROP) {
        all = all.or(held(hook));
      }
    }
    return all;
  }

  private ResolvedType held(Hook hook) {
    if (hook.counts() && !capturedTypes(hook).isEmpty()) {
      return Types.of(JavaType.of("long"));
    } else if (takesNoObject(hook) && !hook.counts()) {
      return new Missing.StaticCapture(hook.slot(), hook.className(), hook.method());
    }
    ResolvedType all = new Missing.NoCapture(hook.slot());
    for (var type : capturedTypes(hook)) {
      var isMany = hook.effect() == Hook.Effect.KEEP_ALL;
      all = all.or(Types.of(isMany ? JavaType.many(type) : type));
    }
    return all;
  }

  /** Whether a method has what the condition of a hook tests. */
  private boolean mayHold(Hook hook, Method method) {
    var condition = hook.condition();
    if (condition == null) {
      return true;
    }
    return condition.kind() == Kind.COMPLETED
        ? LifeCycle.isFuture(method, classes)
        : !typesAt(hook, condition.tested(), method).isEmpty() && whyNever(hook, method) == null;
  }

  /** Why the condition of a hook never holds at a method; null if it may hold. */
  @Nullable String whyNever(Hook hook, Method method) {
    var condition = hook.condition();
    return condition != null && condition.kind() == Kind.TEXT
        ? new ListedValues(classes)
            .whyNever(typesAt(hook, condition.tested(), method), condition.operand())
        : null;
  }

  /** Whether the hook takes {@code this}, but all its methods are static and have no object. */
  private boolean takesNoObject(Hook hook) {
    return hook.valueToCapture().argument() == Taken.THIS
        && matchingMethods(hook).findAny().isPresent()
        && matchingMethods(hook).allMatch(Method::isStatic);
  }

  /** The types of a value in the method's frame, or of its field. */
  private Set<JavaType> typesAt(Hook hook, Taken taken, Method method) {
    var types = value(hook, taken, method).map(Set::of).orElse(Set.of());
    for (var field : taken.fields().isEmpty() ? List.<String>of() : names(taken)) {
      var next = new LinkedHashSet<JavaType>();
      types.forEach(type -> next.addAll(members.field(type, field)));
      types = next;
    }
    return types;
  }

  private static List<String> names(Taken taken) {
    return List.of(taken.fields().split("\\.", -1));
  }

  /** Empty if the method has no such parameter. */
  Optional<JavaType> value(Hook hook, Taken taken, Method method) {
    var parametersAndResult = Signature.ofMethod(method.signature(), Map.of());
    var argument = taken.argument();
    var result = parametersAndResult.size() - 1;
    if (argument == Taken.THIS) {
      return Optional.of(JavaType.of(hook.className()));
    } else if (argument > result) {
      return Optional.empty();
    }
    var index = argument == Taken.RETURN ? result : argument - 1;
    return Optional.of(members.unwrapped(parametersAndResult.get(index)))
        .filter(type -> !type.name().equals("void"));
  }

  static boolean fits(Hook hook, Method method) {
    return method.name().equals(hook.method()) && method.descriptor().startsWith(hook.parameters());
  }
}
