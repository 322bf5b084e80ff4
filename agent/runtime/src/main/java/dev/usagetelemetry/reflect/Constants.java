package dev.usagetelemetry.reflect;

import dev.usagetelemetry.java8.AsWritten;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the compile-time constants of a class that is not initialized. The compiler copies such a
 * constant into each class that uses it, so the server never initializes an interface that only has
 * its version. The JVM sets these fields when it loads the class, but only {@code Unsafe} reads
 * them without running the initializer.
 */
final class Constants {

  private Constants() {}

  /**
   * Returns the text, number or flag in a static final field. Returns null for any other field, and
   * for zero or false, which a field also has before its initializer runs.
   */
  static @Nullable Object valueOf(Field field) {
    var type = field.getType();
    if (!Modifier.isFinal(field.getModifiers()) || !(type.isPrimitive() || type == String.class)) {
      return null;
    }
    var release = Runtime.version().feature();
    var name = type.isPrimitive() ? type.getName() : release < 12 ? "object" : "reference";
    var getter = "get" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    try {
      var value =
          read(field, release == 8 ? "sun.misc.Unsafe" : "jdk.internal.misc.Unsafe", getter);
      var unset = Array.get(Array.newInstance(type, 1), 0);
      return value == null || value.equals(unset) ? null : value;
    } catch (ReflectiveOperationException | RuntimeException otherJdk) {
      return null;
    }
  }

  @AsWritten
  private static @Nullable Object read(Field field, String unsafeClass, String getter)
      throws ReflectiveOperationException {
    var type = Class.forName(unsafeClass);
    var instance = type.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    var unsafe = instance.get(null);
    var base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
    var offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
    return type.getMethod(getter, Object.class, long.class).invoke(unsafe, base, offset);
  }
}
