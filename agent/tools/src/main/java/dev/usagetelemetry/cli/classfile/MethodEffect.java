package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.cli.classfile.BodyEffect.Caller;
import dev.usagetelemetry.profile.MethodNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out from its body whether a method of the server does more than read: whether it, or a
 * method that it calls, writes a field, or starts, opens, changes or waits for something. A getter
 * that computes a value once and keeps it only reads, and so do those in a server's {@code
 * getters.txt}.
 */
public final class MethodEffect {

  /** Calls within calls; a getter that goes deeper is followed only to here. */
  private static final int DEEPEST = 3;

  /** As {@code CLASS#METHOD}; the servers' folders say why each is harmless. */
  private static final Set<String> HOUSEKEEPING =
      Objects.requireNonNull(OwnJar.text("/documents/getters.txt"))
          .lines()
          .collect(Collectors.toUnmodifiableSet());

  private final ClassFiles classes;

  /** By class, name and descriptor: getters call each other, and expressions repeat each other. */
  private final Map<String, Optional<String>> known = new HashMap<>();

  public MethodEffect(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * What a method does besides reading, with its place; empty if it only reads, as far as class
   * files tell.
   */
  public Optional<String> of(JavaType type, String method, int arguments) {
    var name = type.each().name();
    var declared = descriptors(name, method, arguments).toList();
    if (!declared.isEmpty()) {
      return ofAll(declared.stream().map(descriptor -> of(name, method, descriptor)));
    }
    // A profile may call what only a subclass has.
    return ofAll(
        classes.subtypesOf(name).stream()
            .sorted()
            .flatMap(
                below ->
                    descriptors(below, method, arguments)
                        .map(descriptor -> of(below, method, descriptor))));
  }

  /** The same for one method of a class. */
  public Optional<String> of(String className, String method, String descriptor) {
    return find(className.replace('.', '/'), method, descriptor, Caller.NONE);
  }

  /** Whether {@code check} lets a profile call this getter, by its name and by its body. */
  public boolean onlyReads(ClassShape shape, ClassShape.Method getter) {
    return !MethodNames.acts(getter.name(), 0)
        && of(shape.name(), getter.name(), getter.descriptor()).isEmpty();
  }

  private Stream<String> descriptors(String className, String method, int arguments) {
    return classes
        .methods(className)
        .filter(each -> each.name().equals(method) && each.parameterCount() == arguments)
        .map(ClassShape.Method::descriptor)
        .distinct();
  }

  /** Class files do not tell which of several methods runs, so a call acts if all of them do. */
  private static Optional<String> ofAll(Stream<Optional<String>> effects) {
    Optional<String> first = Optional.empty();
    for (var each = effects.iterator(); each.hasNext(); ) {
      var effect = each.next();
      if (effect.isEmpty()) {
        return effect;
      }
      first = first.or(() -> effect);
    }
    return first;
  }

  private Optional<String> find(String owner, String method, String descriptor, Caller caller) {
    // With the caller: a search that began deeper has ended earlier.
    var key = owner + "." + method + descriptor + caller;
    var before = known.get(key);
    if (before != null || caller.depth() > DEEPEST) {
      return before == null ? Optional.empty() : before;
    }
    var found = inBody(owner, method, descriptor, caller);
    known.put(key, found);
    return found;
  }

  private Optional<String> inBody(String owner, String method, String descriptor, Caller caller) {
    var name = owner.replace('/', '.');
    for (var shape : classes.withSupers(name)) {
      if (hasBody(shape, method, descriptor)) {
        return read(shape, method, descriptor, caller);
      }
    }
    return ofAll(
        classes.subtypesOf(name).stream()
            .sorted()
            .flatMap(below -> classes.find(below).stream())
            .filter(below -> hasBody(below, method, descriptor))
            .map(below -> read(below, method, descriptor, caller)));
  }

  private static boolean hasBody(ClassShape shape, String method, String descriptor) {
    return shape.methods().stream()
        .anyMatch(
            each ->
                each.hasBody()
                    && each.name().equals(method)
                    && each.descriptor().equals(descriptor));
  }

  private Optional<String> read(ClassShape shape, String method, String descriptor, Caller caller) {
    if (HOUSEKEEPING.contains(shape.name() + "#" + method)) {
      return Optional.empty();
    }
    var body = new BodyEffect(classes, shape.name(), caller, this::find);
    return classes.classFile(shape.name()).flatMap(file -> body.in(file, method, descriptor));
  }
}
