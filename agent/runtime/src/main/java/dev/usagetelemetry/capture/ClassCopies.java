package dev.usagetelemetry.capture;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Recognizes the classes of an application that is deployed again. Keeps no class loader alive, and
 * is not thread-safe.
 */
final class ClassCopies {

  private final Map<Class<?>, Boolean> classes = new WeakHashMap<>(2);
  private final Set<String> names = new HashSet<>(2);

  /** Adds a class, and returns whether its name is known but its class loader is new. */
  boolean addIsNewCopy(Class<?> type) {
    if (classes.containsKey(type)) {
      return false;
    }
    var isNewCopy = !names.add(type.getName());
    for (var known : classes.keySet()) {
      isNewCopy &= known.getClassLoader() != type.getClassLoader();
    }
    classes.put(type, true);
    return isNewCopy;
  }
}
