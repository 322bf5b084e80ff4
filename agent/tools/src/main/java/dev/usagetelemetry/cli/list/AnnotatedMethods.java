package dev.usagetelemetry.cli.list;

import dev.usagetelemetry.bytecode.ClassCode;
import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.bytecode.Obstacle;
import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.bytecode.SourceMethods;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.profile.HookPhrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.Opcodes;

/** Lists the methods with an annotation, each with the places at which its calls arrive. */
final class AnnotatedMethods {

  private static final Set<String> DEPRECATED = Set.of("Deprecated", "java.lang.Deprecated");

  private final ClassFiles classes;
  private final Scope scope;
  private final Hook.Point point;
  private final Consumer<String> notes;

  /**
   * @param notes is told of each method that cannot be counted
   */
  AnnotatedMethods(ClassFiles classes, Scope scope, Hook.Point point, Consumer<String> notes) {
    this.classes = classes;
    this.scope = scope;
    this.point = point;
    this.notes = notes;
  }

  List<Listed> list() {
    return classes.names().stream()
        .filter(scope::has)
        .sorted()
        .flatMap(name -> classes.code(name).filter(code -> !code.isLocal()).stream())
        .flatMap(code -> code.methods().stream())
        .filter(this::isAnnotated)
        .flatMap(method -> listed(method).stream())
        .toList();
  }

  /** Compilers copy annotations to what they add, and mark it by a flag or by its name. */
  private boolean isAnnotated(MethodCode method) {
    if (method.is(Opcodes.ACC_BRIDGE)
        || (method.is(Opcodes.ACC_SYNTHETIC) && method.name().name().contains("$"))) {
      return false;
    }
    // Kotlin and Scala have annotations of their own for that, but all set this flag.
    return (DEPRECATED.contains(scope.subject()) && method.is(Opcodes.ACC_DEPRECATED))
        || includes(method.annotations(), new HashSet<>());
  }

  /** An annotation stands for those on it too, as {@code GetMapping} for {@code RequestMapping}. */
  private boolean includes(Collection<String> annotations, Set<String> seen) {
    for (var name : annotations) {
      if (name.equals(scope.subject()) || Listed.simpleName(name).equals(scope.subject())) {
        return true;
      } else if (!DEPRECATED.contains(scope.subject())
          && seen.add(name)
          && includes(classes.code(name).map(ClassCode::annotations).orElse(Set.of()), seen)) {
        return true;
      }
    }
    return false;
  }

  private Optional<Listed> listed(MethodCode method) {
    var name = method.name();
    if (placement(name) instanceof Placement.Refused refused
        && refused.obstacle() == Obstacle.FORWARDER) {
      return Optional.empty();
    }
    var places = new TreeSet<String>();
    var all = Stream.concat(Stream.of(name), overrides(method));
    for (var each : all.toList()) {
      if (!addPlace(each, places)) {
        return Optional.empty();
      }
    }
    if (places.isEmpty()) {
      leaveOut(name, "no class there has a body for it");
      return Optional.empty();
    }
    var owner = Listed.simpleName(name.className());
    var words = name.isConstructor() ? "New " + owner : owner + " " + name.name();
    return Optional.of(
        new Listed(
            name.phrase(Hook.Point.ENTRY),
            words,
            List.copyOf(places),
            method.is(Opcodes.ACC_DEPRECATED)));
  }

  /** False if calls arrive there that no hook can count. */
  private boolean addPlace(MethodName method, Set<String> places) {
    var placement = placement(method);
    if (placement instanceof Placement.Refused refused) {
      leaveOut(method, refused.advice(point));
      return false;
    } else if (!HookPhrase.isPlace(method.phrase(point))) {
      leaveOut(method, "a profile cannot write that name");
      return false;
    } else if (placement instanceof Placement.At at && !at.sites().isEmpty()) {
      places.add(method.phrase(point));
    }
    return true;
  }

  /** Those that are not listed by themselves, and that do not pass the call on to a listed one. */
  private Stream<MethodName> overrides(MethodCode method) {
    var name = method.name();
    if (name.isConstructor() || method.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) {
      return Stream.empty();
    }
    var found = new ArrayList<MethodName>();
    for (var subtype : classes.subtypesOf(name.className())) {
      var code = classes.code(subtype).filter(any -> scope.has(subtype));
      if (code.isPresent()) {
        writtenFor(name, subtype, code.get())
            .filter(override -> !isAnnotated(override) && !passesOn(override, name))
            .forEach(override -> found.add(override.name()));
      }
    }
    return found.stream();
  }

  /** An override with narrower parameters is behind a bridge. */
  private Stream<MethodCode> writtenFor(MethodName overridden, String subtype, ClassCode code) {
    var same =
        new MethodName(subtype.replace('.', '/'), overridden.name(), overridden.descriptor());
    var written =
        placement(same) instanceof Placement.Refused refused && refused.instead() != null
            ? refused.instead()
            : same;
    var hook = counterAt(written);
    return code.methods().stream()
        .filter(each -> each.name().isNamedBy(hook) && !each.is(Opcodes.ACC_BRIDGE));
  }

  private boolean passesOn(MethodCode override, MethodName overridden) {
    return override.superCalls().stream()
        .anyMatch(
            call ->
                call.name().equals(overridden.name())
                    && scope.has(call.className())
                    && classes.isA(call.className(), overridden.className()));
  }

  private Placement placement(MethodName method) {
    return classes
        .code(method.className())
        .map(code -> new SourceMethods(code).placementOf(counterAt(method)))
        .orElse(new Placement.At(List.of()));
  }

  private Hook counterAt(MethodName method) {
    return new Hook(
        "",
        method.className(),
        method.isConstructor() ? Hook.Point.EXIT : point,
        method.name(),
        method.descriptor().substring(0, method.descriptor().indexOf(')') + 1),
        new Hook.Taken(Hook.Taken.THIS),
        null,
        "",
        "",
        Hook.Effect.COUNT,
        Hook.Meaning.NOTHING,
        "",
        List.of());
  }

  private void leaveOut(MethodName method, String why) {
    notes.accept("the list has no " + method.phrase(point) + ": " + why);
  }
}
