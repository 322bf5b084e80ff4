package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.classfile.BodyEffect.Caller;
import dev.usagetelemetry.profile.MethodNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches the bytecode of a server's method, and of the methods that it calls, for a side effect
 * such as writing a field, opening a file or waiting. Caching a value is accepted, and so are the
 * getters in a built-in server's {@code getters.txt}.
 */
public final class MethodEffect {

  /**
   * The most levels of nested calls that are searched for side effects, below the checked method
   * itself.
   */
  private static final int MAX_CALL_DEPTH = 3;

  /**
   * The getters of built-in servers that are accepted although they write, as {@code CLASS#METHOD}.
   * Each server's {@code getters.txt} says why they are harmless.
   */
  private static final Set<String> ACCEPTED_GETTERS =
      Documents.read("getters.txt").lines().collect(Collectors.toUnmodifiableSet());

  private final ClassFiles classes;

  /**
   * Caches the result for each method, because getters call each other and expressions repeat the
   * same calls.
   */
  private final Map<String, Optional<String>> known = new HashMap<>();

  public MethodEffect(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * Describes a side effect, with its source line, of calling a method. The result is empty if the
   * method does not exist, or if any method that the call might reach seems harmless.
   */
  public Optional<String> of(JavaType type, String method, int arguments) {
    var name = type.each().name();
    var declared = descriptors(name, method, arguments).toList();
    if (!declared.isEmpty()) {
      return ofAll(declared.stream().map(descriptor -> of(name, method, descriptor)));
    }
    // The declared type lacks the method, but a profile may call a method that only a subclass has.
    return ofAll(
        classes.subtypesOf(name).stream()
            .sorted()
            .flatMap(below ->
                descriptors(below, method, arguments)
                    .map(descriptor -> of(below, method, descriptor))));
  }

  public Optional<String> of(String className, String method, String descriptor) {
    return find(className.replace('.', '/'), method, descriptor, Caller.NONE);
  }

  /** Returns whether neither the name nor the bytecode of this getter suggests a side effect. */
  public boolean onlyReads(ClassShape shape, ClassShape.Method getter) {
    return !MethodNames.hasSideEffects(getter.name(), 0)
        && of(shape.name(), getter.name(), getter.descriptor()).isEmpty();
  }

  private Stream<String> descriptors(String className, String method, int arguments) {
    return classes.withSupers(className).stream()
        .flatMap(shape -> shape.overloads(method, arguments))
        .map(ClassShape.Method::descriptor)
        .distinct();
  }

  /**
   * Returns the first side effect if every candidate method has one, and otherwise empty. Class
   * files do not show which candidate runs, so one without a side effect is enough to accept the
   * call.
   */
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
    // The cache key includes the call chain, because a search that starts at a greater depth
    // follows fewer calls.
    var key = owner + "." + method + descriptor + caller;
    var before = known.get(key);
    if (before != null || caller.depth() > MAX_CALL_DEPTH) {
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
        .anyMatch(each ->
            each.hasBody() && each.name().equals(method) && each.descriptor().equals(descriptor));
  }

  private Optional<String> read(ClassShape shape, String method, String descriptor, Caller caller) {
    if (ACCEPTED_GETTERS.contains(shape.name() + "#" + method)) {
      return Optional.empty();
    }
    var body = new BodyEffect(classes, shape.name(), caller, this::find);
    return classes.classFile(shape.name()).flatMap(file -> body.in(file, method, descriptor));
  }
}
