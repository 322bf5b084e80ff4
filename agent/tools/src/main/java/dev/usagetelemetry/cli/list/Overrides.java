package dev.usagetelemetry.cli.list;

import dev.usagetelemetry.bytecode.ClassCode;
import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Finds the overrides of a method, so that a counter can hook every method at which a call may
 * arrive.
 */
final class Overrides {

  /**
   * The overrides that must be hooked to count a method's calls, without those that always call
   * {@code super}.
   *
   * @param doubt why some calls would be missed or counted twice, or null if each counts once
   */
  record Found(List<MethodCode> methods, @Nullable String doubt) {}

  private final ClassFiles classes;
  private final Scope scope;
  private @Nullable Set<String> typesOfLambdas;

  Overrides(ClassFiles classes, Scope scope) {
    this.classes = classes;
    this.scope = scope;
  }

  Found of(MethodCode method) {
    var name = method.name();
    var found = new ArrayList<MethodCode>();
    if (name.isConstructor() || method.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) {
      return new Found(found, null);
    } else if (!method.hasBody() && hasLambda(name.className())) {
      return new Found(found, "a lambda implements it");
    }
    for (var subtype : new TreeSet<>(classes.subtypesOf(name.className()))) {
      var code = classes.code(subtype).orElseThrow();
      var own = writtenFor(name, code);
      var passes = own.stream().flatMap(override -> callsAgain(name, override, code)).toList();
      if (own.isEmpty() && isInheritedFromElsewhere(name, subtype)) {
        return new Found(found, subtype + " inherits it from a class of another type");
      } else if (passes.isEmpty()) {
        own.ifPresent(found::add);
      } else if (!own.orElseThrow().certainSuperCalls().containsAll(passes) || passes.size() > 1) {
        return new Found(found, subtype + " may pass a call on, which would then count twice");
      }
    }
    return new Found(found, null);
  }

  /**
   * Returns the override that the author wrote in this class. If it has narrower parameter types,
   * it is found through the compiler's bridge method.
   */
  private static Optional<MethodCode> writtenFor(MethodName overridden, ClassCode code) {
    var same = withParametersOf(overridden, code).toList();
    return Stream.concat(
            same.stream(),
            same.stream()
                .filter(each -> each.is(Opcodes.ACC_BRIDGE))
                .flatMap(bridge -> bridge.calls().stream())
                .filter(call -> call.name().equals(overridden.name()))
                .flatMap(call -> withParametersOf(call, code)))
        .filter(each -> !each.is(Opcodes.ACC_BRIDGE))
        .findFirst();
  }

  private static Stream<MethodCode> withParametersOf(MethodName wanted, ClassCode code) {
    return code.methods().stream()
        .filter(each -> each.hasBody() && each.name().name().equals(wanted.name()))
        .filter(each -> each.name().parameters().equals(wanted.parameters()));
  }

  /**
   * Returns the calls with which an override delegates to the same method of another class. This
   * includes calls that a compiler has moved into synthetic methods.
   */
  private Stream<MethodName> callsAgain(
      MethodName overridden, MethodCode override, ClassCode code) {
    var moved =
        code.methods().stream()
            .filter(each -> each.is(Opcodes.ACC_SYNTHETIC) && !each.is(Opcodes.ACC_BRIDGE))
            .filter(each -> !each.name().name().startsWith("super$"));
    var throughGroovy =
        override.calls().stream().filter(call -> call.name().startsWith("invokeMethodOnSuper"));
    var direct =
        Stream.concat(Stream.of(override), moved)
            .distinct()
            .flatMap(each -> each.calls().stream())
            .filter(call -> !call.owner().equals(override.name().owner()))
            .filter(call -> isCallOf(overridden, override.name(), call));
    return Stream.concat(direct, throughGroovy);
  }

  /**
   * Returns whether a call goes to the overridden method or to a static helper that a compiler has
   * generated for it. Scala traits and Kotlin coroutines have such helpers, with a dollar sign in
   * their names.
   */
  private boolean isCallOf(MethodName overridden, MethodName override, MethodName call) {
    var owner = call.className().replaceFirst("\\$(DefaultImpls|Trait\\$Helper)$", "");
    var isSame =
        call.name().equals(overridden.name())
            && (List.of(overridden.parameters(), override.parameters()).contains(call.parameters())
                || !owner.equals(call.className()));
    var isTwin = call.name().replaceFirst("^access\\$", "").startsWith(overridden.name() + "$");
    return (isSame || isTwin) && classes.isA(owner, overridden.className());
  }

  /**
   * Returns whether a subtype implements the method by inheriting it from an unrelated superclass.
   * A hook in that superclass would also count calls on objects that are not of the method's type.
   */
  private boolean isInheritedFromElsewhere(MethodName method, String subtype) {
    var isBridgedAway =
        classes.code(subtype).stream()
            .flatMap(code -> withParametersOf(method, code))
            .flatMap(bridge -> bridge.certainSuperCalls().stream())
            .anyMatch(call -> !classes.isA(call.className(), method.className()));
    return isBridgedAway
        || classes.withSupers(subtype).stream()
            .filter(above -> !above.isInterface())
            .map(ClassShape::name)
            .filter(name ->
                classes.code(name).stream()
                    .anyMatch(code -> withParametersOf(method, code).findAny().isPresent()))
            .findFirst()
            .filter(name -> !classes.isA(name, method.className()))
            .isPresent();
  }

  private boolean hasLambda(String type) {
    if (typesOfLambdas == null) {
      typesOfLambdas =
          classes.names().stream()
              .filter(scope::has)
              .flatMap(name -> classes.code(name).stream())
              .flatMap(code -> code.methods().stream())
              .flatMap(method -> method.typesOfLambdas().stream())
              .collect(Collectors.toSet());
    }
    return typesOfLambdas.contains(type)
        || classes.subtypesOf(type).stream().anyMatch(typesOfLambdas::contains);
  }
}
