package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.MethodNames;
import dev.usagetelemetry.reflect.WrapperTypes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the types of the fields, methods and elements that a profile can read from a value of a
 * given type. Subtypes are searched last, because the actual object may be of a subclass.
 */
public final class DeclaredMembers {

  /**
   * Scala's optional types. They are matched by name, because their class files may not be on the
   * class path.
   */
  private static final Set<String> SCALA_OPTIONS = Set.of("scala.Option", "scala.Some");

  private static final String MAP = "java.util.Map";

  private static final Set<String> CONTAINERS =
      Set.of("java.lang.Iterable", MAP, "scala.collection.Iterable");

  /** Any other {@code Iterable} may run the server's code, as a provider of beans does. */
  private static final Set<String> COLLECTIONS =
      Set.of(
          "java.util.Collection",
          MAP,
          "scala.collection.Seq",
          "scala.collection.Set",
          "scala.collection.Map");

  /**
   * The container types that reading uses up. A profile may read them from a method's result, but
   * not from a field, where the server still needs them.
   */
  private static final Set<String> READ_ONCE =
      Set.of("java.util.Iterator", "java.util.Enumeration", "java.util.stream.BaseStream");

  private final ClassFiles classes;

  public DeclaredMembers(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * Returns the type inside a wrapper such as {@code Optional} or {@code AtomicInteger}, which the
   * agent unwraps. Any other type is returned unchanged.
   */
  public JavaType unwrapped(JavaType type) {
    if (SCALA_OPTIONS.contains(type.name())) {
      return unwrapped(type.lastArgument());
    }
    for (var box : WrapperTypes.values()) {
      if (classes.isA(type.name(), box.typeName())) {
        return switch (box.inside()) {
          case A_NUMBER -> JavaType.NUMBER;
          case A_FLAG -> JavaType.BOOLEAN;
          case ITS_ARGUMENT -> unwrapped(type.lastArgument());
        };
      }
    }
    return type;
  }

  public boolean isReadOnce(JavaType type) {
    return READ_ONCE.stream().anyMatch(once -> classes.isA(type.name(), once));
  }

  /**
   * Returns the type of a container's elements, or of a map's values; empty if the type is not a
   * container. An unknown type has unknown elements.
   */
  public Optional<JavaType> element(JavaType type) {
    if (type.isUnknown()) {
      return Optional.of(JavaType.UNKNOWN);
    } else if (type.isArray() || type.isMany()) {
      return Optional.of(unwrapped(type.lastArgument()));
    }
    return isReadOnce(type)
            || CONTAINERS.stream().anyMatch(container -> classes.isA(type.name(), container))
        ? Optional.of(unwrapped(type.lastArgument()))
        : Optional.empty();
  }

  /** Returns whether each value of this type is an array, a collection or a map. */
  public boolean isContainer(JavaType type) {
    return type.isArray() || type.isMany() || isCollectionOfObjects(type);
  }

  /** Returns whether a type is an array of objects, a collection or a map. */
  public boolean isCollectionOfObjects(JavaType type) {
    return type.isArray()
        ? !type.lastArgument().isPrimitive()
        : COLLECTIONS.stream().anyMatch(collection -> classes.isA(type.name(), collection));
  }

  /**
   * Returns the type of {@code map['key']} for a map of this type, or empty if the type cannot be a
   * map. For several maps, as after the step {@code [*]}, the result stands for several values too.
   */
  public Optional<JavaType> keyed(JavaType type) {
    if (type.isMany()) {
      return keyed(type.lastArgument()).map(JavaType::many);
    }
    return classes.isA(type.name(), MAP)
        ? element(type)
        : type.isUnknown() || isAboveMap(type) ? Optional.of(JavaType.UNKNOWN) : Optional.empty();
  }

  private boolean isAboveMap(JavaType type) {
    return classes.subtypesOf(type.name()).stream().anyMatch(below -> classes.isA(below, MAP));
  }

  public Set<JavaType> field(JavaType of, String name) {
    return field(of, name, false);
  }

  /**
   * Returns the possible types of a static or an instance field, as {@code isStatic} selects, with
   * wrappers such as {@code Optional} unwrapped. The set is empty if a value of the type cannot
   * have that field.
   */
  public Set<JavaType> field(JavaType of, String name, boolean isStatic) {
    return of.isMany()
        ? ofEach(field(of.lastArgument(), name, isStatic))
        : anywhere(of, shape -> fieldOf(shape, of, name, isStatic));
  }

  /**
   * Returns whether the agent would refuse to call this method, without looking at its body. A JDK
   * method must be on the list of known readers, and any other method is judged by its name.
   */
  public boolean mayHaveSideEffects(JavaType of, String name, int arguments) {
    if (of.isMany()) {
      return mayHaveSideEffects(of.lastArgument(), name, arguments);
    }
    var ofTheJdk = false;
    for (var shape : classes.withSupers(of.name())) {
      if (classes.isJdk(shape.name()) && shape.declares(name, arguments)) {
        if (JdkReaders.isReader(shape.name(), name, arguments)) {
          return false;
        }
        ofTheJdk = true;
      }
    }
    return ofTheJdk
        || (MethodNames.hasSideEffects(name, arguments)
            && (arguments > 0 || field(of, name).isEmpty()));
  }

  /** Returns whether a type declares or inherits the field or method that this step names. */
  public boolean declares(JavaType type, Expr step) {
    return classes.withSupers(type.each().name()).stream()
        .anyMatch(shape ->
            step instanceof Expr.Call call
                ? shape.declares(call.method(), call.arguments().size())
                : shape.fields().containsKey(((Expr.Field) step).name()));
  }

  /**
   * Returns whether a method with this result type probably acts instead of reading: it returns
   * {@code Void}, or something opened, such as a socket or a process.
   */
  public boolean isOpened(JavaType result) {
    return classes.withSupers(result.name()).stream()
        .anyMatch(shape -> JdkReaders.isForbiddenResult(shape.name()));
  }

  /**
   * Returns the possible result types of a method call on this type, with wrappers such as {@code
   * Optional} unwrapped. The set is empty if the call cannot resolve.
   */
  public Set<JavaType> call(JavaType of, String name, List<Argument> arguments, boolean isStatic) {
    return of.isMany()
        ? ofEach(call(of.lastArgument(), name, arguments, isStatic))
        : anywhere(of, shape -> resultsOf(shape, of, name, arguments, isStatic));
  }

  /**
   * Returns whether any class of the server has the field or method that this step names, or
   * whether it is a JDK member that a profile may use.
   */
  public boolean isDeclaredAnywhere(Expr step) {
    if (step instanceof Expr.Call call) {
      return JdkReaders.isReaderOfAnyType(call.method(), call.arguments().size())
          || classes.hasMethod(call.method());
    }
    // The only JDK field that a profile may read is EventObject.source.
    var name = ((Expr.Field) step).name();
    return name.equals("source") || classes.hasField(name);
  }

  /** Returns whether the class files have a concrete class of this type. */
  public boolean hasImplementation(JavaType type) {
    return classes.isConcrete(type.name())
        || classes.subtypesOf(type.name()).stream().anyMatch(classes::isConcrete);
  }

  /** Returns the enums that the overloads of a called method take as their argument at an index. */
  public Set<JavaType> enumsAt(JavaType of, Expr.Call call, int index) {
    var listed = new ListedValues(classes);
    return anywhere(
        of.each(),
        shape ->
            shape
                .overloads(call.method(), call.arguments().size())
                .map(each ->
                    Signature.ofMethod(each.signature(), variables(shape, of.each())).get(index))
                .filter(type -> !listed.constants(type).isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new)));
  }

  public List<String> overloads(JavaType of, String name) {
    return classes
        .methods(of.each().name())
        .filter(method -> method.name().equals(name))
        .map(ClassShape.Method::written)
        .distinct()
        .toList();
  }

  private static Set<JavaType> ofEach(Set<JavaType> types) {
    var several = new LinkedHashSet<JavaType>();
    types.forEach(type -> several.add(JavaType.many(type)));
    return several;
  }

  private Set<JavaType> anywhere(JavaType of, Function<ClassShape, Set<JavaType>> search) {
    if (of.isUnknown()) {
      return Set.of(JavaType.UNKNOWN);
    }
    for (var shape : classes.withSupers(of.name())) {
      var here = search.apply(shape);
      if (!here.isEmpty()) {
        return here;
      }
    }
    var below = new LinkedHashSet<JavaType>();
    for (var subtype : classes.subtypesOf(of.name())) {
      for (var shape : classes.withSupers(subtype)) {
        below.addAll(search.apply(shape));
      }
    }
    return below.isEmpty() && isOpen(of) ? Set.of(JavaType.UNKNOWN) : below;
  }

  /**
   * Returns whether this is a {@code java.*} interface other than a container, such as {@code
   * Executor}. Any class may implement it, so a value may have members that the class files do not
   * show.
   */
  private boolean isOpen(JavaType type) {
    return type.name().startsWith("java.")
        && element(type).isEmpty()
        && classes.find(type.name()).map(ClassShape::isInterface).orElse(false);
  }

  /**
   * Returns the type of a field that this class declares, unwrapped if it is an {@code Optional} or
   * the like, or else an empty set. Like the agent, it ignores JDK fields except for {@code
   * EventObject.source}.
   */
  private Set<JavaType> fieldOf(ClassShape shape, JavaType of, String name, boolean isStatic) {
    if (shape.name().equals("java.util.EventObject") && name.equals("source") && !isStatic) {
      return Set.of(JavaType.UNKNOWN);
    }
    var signature = classes.isJdk(shape.name()) ? null : shape.fields().get(name);
    return signature == null || shape.staticFields().contains(name) != isStatic
        ? Set.of()
        : Set.of(unwrapped(Signature.ofField(signature, variables(shape, of))));
  }

  private Set<JavaType> resultsOf(
      ClassShape shape, JavaType of, String name, List<Argument> arguments, boolean isStatic) {
    var results = new LinkedHashSet<JavaType>();
    for (var method : shape.overloads(name, arguments.size()).toList()) {
      if (method.isStatic() == isStatic) {
        var variables = variables(shape, of);
        variables.putAll(
            Signature.variables(
                method.signature(), arguments.stream().map(Argument::type).toList()));
        var types = Signature.ofMethod(method.signature(), variables);
        if (fit(types, arguments)) {
          results.add(unwrapped(types.get(types.size() - 1)));
        }
      }
    }
    return results;
  }

  private boolean fit(List<JavaType> parameters, List<Argument> arguments) {
    for (var i = 0; i < arguments.size(); i++) {
      if (!arguments.get(i).fits(parameters.get(i), classes)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Maps the type parameters of the class {@code shape} to the type arguments of {@code of}. The
   * map is empty if {@code of} is a raw type or another class, since type arguments are not
   * followed through inheritance.
   */
  private static Map<String, JavaType> variables(ClassShape shape, JavaType of) {
    var variables = new HashMap<String, JavaType>();
    if (shape.name().equals(of.name()) && shape.formals().size() == of.arguments().size()) {
      for (var i = 0; i < shape.formals().size(); i++) {
        variables.put(shape.formals().get(i), of.arguments().get(i));
      }
    }
    return variables;
  }
}
