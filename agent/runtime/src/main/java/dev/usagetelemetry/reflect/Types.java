package dev.usagetelemetry.reflect;

import dev.usagetelemetry.model.JvmClasses;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the type of an object by name, without loading or initializing a class. */
public final class Types {

  private Types() {}

  public static boolean isInstance(Object value, String className) {
    for (var type : of(value.getClass())) {
      if (type.getName().equals(className)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the name of a class or of any of its supertypes has one of these parts. */
  static boolean hasNameWith(Class<?> start, List<String> parts) {
    for (var type : of(start)) {
      for (var part : parts) {
        if (type.getName().contains(part)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether the server has initialized a class.
   *
   * @throws ReadingFailed if the JDK does not answer
   */
  static boolean isInitialized(Class<?> type) {
    try {
      return JvmClasses.isInitialized(type);
    } catch (LinkageError otherJdk) {
      throw ReadingFailed.withheld("needs a JDK that tells whether a class is initialized");
    }
  }

  public static Set<Class<?>> of(Class<?> start) {
    var types = new LinkedHashSet<Class<?>>();
    for (@Nullable Class<?> type = start; type != null; type = type.getSuperclass()) {
      types.add(type);
    }
    for (var type : List.copyOf(types)) {
      addInterfaces(type, types);
    }
    return types;
  }

  private static void addInterfaces(Class<?> type, Set<Class<?>> to) {
    for (var parent : type.getInterfaces()) {
      if (to.add(parent)) {
        addInterfaces(parent, to);
      }
    }
  }
}
