package dev.usagetelemetry.reflect;

import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * A type with its type arguments, as the server's source declares it: {@code Map<Feature,
 * Integer>}. The object itself does not know them, since Java erases them.
 *
 * @param arguments the type arguments, or an array's element type; empty for a raw type
 */
public record DeclaredType(Class<?> raw, List<DeclaredType> arguments) {

  public static final DeclaredType UNKNOWN = of(Object.class);

  public static DeclaredType of(Class<?> raw) {
    return new DeclaredType(raw, raw.isArray() ? List.of(of(raw.getComponentType())) : List.of());
  }

  public boolean isKnown() {
    return raw != Object.class;
  }

  /** Returns the type of a container's elements, or of a map's values. */
  public DeclaredType element() {
    if (Map.class.isAssignableFrom(raw)) {
      return argument(Map.class, 1);
    }
    return Iterable.class.isAssignableFrom(raw) ? argument(Iterable.class, 0) : lastArgument();
  }

  /** Returns the type inside a wrapper such as {@code Optional}, or else this type. */
  public DeclaredType unwrapped() {
    return Unwrapping.isWrapper(raw) ? lastArgument().unwrapped() : this;
  }

  private DeclaredType lastArgument() {
    return arguments.isEmpty() ? UNKNOWN : arguments.get(arguments.size() - 1);
  }

  /** Returns the type of a field that this type declares or inherits. */
  public DeclaredType field(String name) {
    for (var type : Types.of(raw)) {
      for (var field : type.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          return resolve(field.getGenericType());
        }
      }
    }
    return UNKNOWN;
  }

  /** Returns the result type of a method; unknown if it has overloads with as many parameters. */
  public DeclaredType result(String name, int parameterCount) {
    for (var type : Types.of(raw)) {
      var overloads = overloads(type, name, parameterCount);
      if (!overloads.isEmpty()) {
        return overloads.size() == 1 ? resolve(overloads.get(0).getGenericReturnType()) : UNKNOWN;
      }
    }
    return UNKNOWN;
  }

  /**
   * Returns the type of one value for each matching method or constructor that this class declares.
   *
   * @param matches tests a method's name and descriptor
   * @param position 1 for the first argument, 0 for {@code this}, and -1 for the result
   */
  public List<DeclaredType> valuesAt(BiPredicate<String, String> matches, int position) {
    var all = new ArrayList<Executable>(List.of(raw.getDeclaredMethods()));
    all.addAll(List.of(raw.getDeclaredConstructors()));
    var types = new ArrayList<DeclaredType>();
    for (var each : all) {
      var name = each instanceof Method ? each.getName() : "<init>";
      var descriptor = MethodType.methodType(void.class, each.getParameterTypes());
      if (each.isSynthetic()
          || position > each.getParameterCount()
          || !matches.test(name, descriptor.toMethodDescriptorString())) {
        continue;
      }
      if (position > 0) {
        types.add(resolve(each.getParameters()[position - 1].getParameterizedType()));
      } else {
        types.add(
            position < 0 && each instanceof Method method
                ? resolve(method.getGenericReturnType())
                : this);
      }
    }
    return types;
  }

  /**
   * Returns the type that is meant for a parameter whose class is {@code Object}. That is the value
   * of its type variable. If the source says {@code Object} too, as for {@code Map.get}, it is the
   * type argument at the parameter's position, unless the method's name ends with {@code Value} or
   * {@code Column}, as in a map or a table.
   */
  public DeclaredType parameter(String name, int parameterCount, int index) {
    // Ask Map first, since a subtype may have fewer type arguments, as Int2ObjectMap<V> has.
    var types = new ArrayList<>(Types.of(raw));
    types.addAll(0, Map.class.isAssignableFrom(raw) ? List.of(Map.class) : List.of());
    for (var type : types) {
      for (var method : overloads(type, name, parameterCount)) {
        var parameter = method.getGenericParameterTypes()[index];
        var position =
            name.endsWith("Value")
                ? type.getTypeParameters().length - 1
                : name.endsWith("Column") ? 1 : index;
        var meant = parameter == Object.class ? argument(type, position) : resolve(parameter);
        if (method.getParameterTypes()[index] == Object.class
            && (meant.isKnown() || type == Map.class)) {
          return meant;
        }
      }
    }
    return UNKNOWN;
  }

  private static List<Method> overloads(Class<?> type, String name, int parameterCount) {
    var overloads = new ArrayList<Method>();
    for (var method : type.getDeclaredMethods()) {
      if (method.getName().equals(name)
          && method.getParameterCount() == parameterCount
          && !method.isBridge()) {
        overloads.add(method);
      }
    }
    return overloads;
  }

  /** Returns a type argument of this type, or of one of its supertypes. */
  private DeclaredType argument(Class<?> generic, int index) {
    if (raw == generic) {
      return index >= 0 && index < arguments.size() ? arguments.get(index) : UNKNOWN;
    }
    var superclass = raw.getSuperclass();
    if (superclass != null && generic.isAssignableFrom(superclass)) {
      return resolve(raw.getGenericSuperclass()).argument(generic, index);
    }
    var interfaces = raw.getInterfaces();
    for (var i = 0; i < interfaces.length; i++) {
      if (generic.isAssignableFrom(interfaces[i])) {
        return resolve(raw.getGenericInterfaces()[i]).argument(generic, index);
      }
    }
    return UNKNOWN;
  }

  /** Fills in this type's arguments in the type of one of its members or supertypes. */
  private DeclaredType resolve(Type type) {
    if (type instanceof Class<?> plain) {
      return of(plain);
    } else if (type instanceof ParameterizedType generic) {
      var resolved = new ArrayList<DeclaredType>();
      for (var argument : generic.getActualTypeArguments()) {
        resolved.add(resolve(argument));
      }
      return new DeclaredType((Class<?>) generic.getRawType(), resolved);
    } else if (type instanceof GenericArrayType array) {
      return new DeclaredType(Object[].class, List.of(resolve(array.getGenericComponentType())));
    } else if (type instanceof WildcardType wildcard) {
      return resolve(wildcard.getUpperBounds()[0]);
    } else if (type instanceof TypeVariable<?> variable
        && variable.getGenericDeclaration() instanceof Class<?> owner) {
      return argument(owner, Arrays.asList(owner.getTypeParameters()).indexOf(variable));
    }
    return UNKNOWN;
  }
}
