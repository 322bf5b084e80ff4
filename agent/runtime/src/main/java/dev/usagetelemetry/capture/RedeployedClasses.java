package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the classes of an application that is deployed again. Keeps no class loader alive, and
 * is not thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class RedeployedClasses {

  private final Map<Class<?>, Boolean> classes = new WeakHashMap<>(2);
  private final Set<String> names = new HashSet<>(2);

  /** Spares a hot hook the lookup in the map. */
  private WeakReference<@Nullable Class<?>> last = new WeakReference<>(null);

  /** Whether any class has come in a second loader. Any thread may read this. */
  volatile boolean hasRepeatedClass;

  /** Adds a class, and returns whether its name is known but its class loader is new. */
  boolean addIsNewDeployment(Class<?> type) {
    if (last.get() == type || classes.containsKey(type)) {
      return false;
    }
    var isNewDeployment = !names.add(type.getName());
    for (var known : classes.keySet()) {
      isNewDeployment &= known.getClassLoader() != type.getClassLoader();
    }
    if (isNewDeployment) {
      hasRepeatedClass = true;
    }
    classes.put(type, true);
    last = new WeakReference<>(type);
    return isNewDeployment;
  }
}
