package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.capture.WrapperTypes;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.MethodNames;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The members of types: those they declare or inherit, and those that only a subclass has. */
public final class DeclaredMembers {

  /** Found by name alone, since Scala is not in the JDK. */
  private static final Set<String> SCALAS_BOXES = Set.of("scala.Option", "scala.Some");

  private static final String MAP = "java.util.Map";

  private static final Set<String> CONTAINERS =
      Set.of("java.lang.Iterable", MAP, "scala.collection.Iterable");

  /** Can be read only once, so only as the result of a method. */
  private static final Set<String> READ_ONCE =
      Set.of("java.util.Iterator", "java.util.Enumeration", "java.util.stream.BaseStream");

  private final ClassFiles classes;

  public DeclaredMembers(ClassFiles classes) {
    this.classes = classes;
  }

  /** The type of the value in a box, since boxes open automatically. */
  public JavaType unwrapped(JavaType type) {
    if (SCALAS_BOXES.contains(type.name())) {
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

  /** Whether reading a value uses it up. */
  public boolean isReadOnce(JavaType type) {
    return READ_ONCE.stream().anyMatch(once -> classes.isA(type.name(), once));
  }

  /** The type of a container's elements; empty for any other type. */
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

  /**
   * The type of the value at a text key; empty if the type has no keys. For several maps, it is the
   * value in each.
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

  /** The types of a field of an object; empty if it has no such field. */
  public Set<JavaType> field(JavaType of, String name) {
    return field(of, name, false);
  }

  /**
   * The types of a field; empty if the type has no such field.
   *
   * @param isStatic whether to search the class, not an object
   */
  public Set<JavaType> field(JavaType of, String name, boolean isStatic) {
    return of.isMany()
        ? ofEach(field(of.lastArgument(), name, isStatic))
        : anywhere(of, shape -> fieldOf(shape, of, name, isStatic));
  }

  /**
   * Whether a method does more than read, as far as its declaration tells: a type of the JDK
   * declares it, and no such type lists it as a reader, or it is named after an action and is not
   * the accessor of a field.
   */
  public boolean mayHaveSideEffects(JavaType of, String name, int arguments) {
    if (of.isMany()) {
      return mayHaveSideEffects(of.lastArgument(), name, arguments);
    }
    var ofTheJdk = false;
    for (var shape : classes.withSupers(of.name())) {
      if (classes.isJdk(shape.name()) && declares(shape, name, arguments)) {
        if (JdkReaders.isReader(shape.name(), name, arguments)) {
          return false;
        }
        ofTheJdk = true;
      }
    }
    return ofTheJdk
        || (MethodNames.acts(name, arguments) && (arguments > 0 || field(of, name).isEmpty()));
  }

  private static boolean declares(ClassShape shape, String name, int arguments) {
    return shape.methods().stream()
        .anyMatch(method -> method.name().equals(name) && method.parameterCount() == arguments);
  }

  /** Whether a result says that something was opened or started. */
  public boolean isOpened(JavaType result) {
    return classes.withSupers(result.name()).stream()
        .anyMatch(shape -> JdkReaders.isForbiddenResult(shape.name()));
  }

  /**
   * The result types of all methods with this name that take such arguments.
   *
   * @param isStatic whether to search the class, not an object
   */
  public Set<JavaType> call(JavaType of, String name, List<Argument> arguments, boolean isStatic) {
    return of.isMany()
        ? ofEach(call(of.lastArgument(), name, arguments, isStatic))
        : anywhere(of, shape -> resultsOf(shape, of, name, arguments, isStatic));
  }

  /**
   * Whether any class has the field or the method that a step names, or a profile can call the
   * JDK's.
   */
  public boolean isDeclaredAnywhere(Expr step) {
    if (step instanceof Expr.Call call) {
      return JdkReaders.isReaderOfAnyType(call.method(), call.arguments().size())
          || classes.hasMethod(call.method());
    }
    // A profile can read one field of the JDK, the source of an event.
    var name = ((Expr.Field) step).name();
    return name.equals("source") || classes.hasField(name);
  }

  /** All methods with this name, as a profile writes them. */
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

  /** Searches one class. */
  private interface Search {
    Set<JavaType> in(ClassShape shape);
  }

  private Set<JavaType> anywhere(JavaType of, Search search) {
    if (of.isUnknown()) {
      return Set.of(JavaType.UNKNOWN);
    }
    for (var shape : classes.withSupers(of.name())) {
      var here = search.in(shape);
      if (!here.isEmpty()) {
        return here;
      }
    }
    var below = new LinkedHashSet<JavaType>();
    for (var subtype : classes.subtypesOf(of.name())) {
      for (var shape : classes.withSupers(subtype)) {
        below.addAll(search.in(shape));
      }
    }
    return below.isEmpty() && isOpen(of) ? Set.of(JavaType.UNKNOWN) : below;
  }

  /** Anybody may implement an interface of the JDK, such as Executor, even the JDK itself. */
  private boolean isOpen(JavaType type) {
    return type.name().startsWith("java.")
        && element(type).isEmpty()
        && classes.find(type.name()).map(ClassShape::isInterface).orElse(false);
  }

  /**
   * The agent reads no fields of JDK classes, such as the hash of a String, but an event's source.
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
    for (var method : shape.methods()) {
      if (method.name().equals(name)
          && method.isStatic() == isStatic
          && method.parameterCount() == arguments.size()) {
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

  /** Only for the class itself: type arguments are not followed into its supertypes. */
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
