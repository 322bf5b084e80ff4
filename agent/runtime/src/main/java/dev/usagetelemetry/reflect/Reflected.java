package dev.usagetelemetry.reflect;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Uses the members of a logging framework or a container by name, whichever copy a server has. */
public final class Reflected {

  private Reflected() {}

  public static Object get(Object target, String name) throws ReflectiveOperationException {
    var value = call(target, name);
    if (value == null) {
      throw new NoSuchFieldException(name);
    }
    return value;
  }

  public static @Nullable Object call(Object target, String name)
      throws ReflectiveOperationException {
    return method(target, name, 0).invoke(target);
  }

  public static @Nullable Object call(Object target, String name, @Nullable Object argument)
      throws ReflectiveOperationException {
    return method(target, name, 1).invoke(target, argument);
  }

  public static Object field(Object owner, String name) throws ReflectiveOperationException {
    var value = fieldOrNull(owner, name);
    if (value == null) {
      throw new NoSuchFieldException(name);
    }
    return value;
  }

  public static @Nullable Object fieldOrNull(Object owner, String name)
      throws ReflectiveOperationException {
    for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (field.getName().equals(name) && field.trySetAccessible()) {
          return field.get(owner);
        }
      }
    }
    return null;
  }

  public static boolean isTrue(Object target, String name) throws ReflectiveOperationException {
    return Boolean.TRUE.equals(call(target, name));
  }

  public static boolean has(Object target, String name, int parameters) {
    try {
      method(target, name, parameters);
      return true;
    } catch (NoSuchMethodException none) {
      return false;
    }
  }

  /**
   * Finds a public method, if necessary in a supertype, since a handler's own class may be
   * inaccessible.
   */
  private static Method method(Object target, String name, int parameters)
      throws NoSuchMethodException {
    for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
      var found = declared(type, name, parameters);
      if (found != null) {
        return found;
      }
      for (var contract : type.getInterfaces()) {
        var inherited = declared(contract, name, parameters);
        if (inherited != null) {
          return inherited;
        }
      }
    }
    throw new NoSuchMethodException(name);
  }

  private static @Nullable Method declared(Class<?> type, String name, int parameters) {
    for (var method : type.getMethods()) {
      if (method.getName().equals(name)
          && method.getParameterCount() == parameters
          && method.trySetAccessible()) {
        return method;
      }
    }
    return null;
  }
}
