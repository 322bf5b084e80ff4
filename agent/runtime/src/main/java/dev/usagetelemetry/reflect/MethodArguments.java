package dev.usagetelemetry.reflect;

import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

final class MethodArguments {

  private MethodArguments() {}

  static boolean fit(Class<?>[] parameters, @Nullable Object[] arguments) {
    if (parameters.length != arguments.length) {
      return false;
    }
    for (var i = 0; i < parameters.length; i++) {
      if (convert(parameters[i], arguments[i]) == null) {
        return false;
      }
    }
    return true;
  }

  static boolean fitCloser(Class<?>[] parameters, Class<?>[] others, @Nullable Object[] arguments) {
    for (var i = 0; i < arguments.length; i++) {
      var type = boxed(parameters[i]);
      var other = boxed(others[i]);
      if (type != other && type.isInstance(arguments[i])) {
        return other.isAssignableFrom(type) || !other.isInstance(arguments[i]);
      } else if (type != other && !other.isInstance(arguments[i])) {
        return other == Double.class || (other == Float.class && type != Double.class);
      }
    }
    return false;
  }

  static @Nullable Object[] convert(Class<?>[] parameters, @Nullable Object[] arguments) {
    var converted = new @Nullable Object[arguments.length];
    for (var i = 0; i < arguments.length; i++) {
      converted[i] = convert(parameters[i], arguments[i]);
    }
    return converted;
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  private static @Nullable Object convert(Class<?> parameter, @Nullable Object argument) {
    var type = boxed(parameter);
    if (type.isInstance(argument)) {
      return argument;
    }
    if (argument instanceof Number number) {
      if (type == Long.class) {
        return number.longValue();
      } else if (type == Integer.class && number.longValue() == number.intValue()) {
        return number.intValue();
      } else if (type == Short.class && number.longValue() == number.shortValue()) {
        return number.shortValue();
      } else if (type == Byte.class && number.longValue() == number.byteValue()) {
        return number.byteValue();
      } else if (type == Float.class) {
        return number.floatValue();
      } else if (type == Double.class) {
        return number.doubleValue();
      }
    }
    return type.isEnum() && argument instanceof String name ? constant(type, name) : null;
  }

  private static @Nullable Object constant(Class<?> enumType, String name) {
    for (var constant : enumType.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    return null;
  }
}
