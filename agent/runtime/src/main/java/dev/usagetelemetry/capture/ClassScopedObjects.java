package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps objects alive only as long as a class lives. A {@link ClassValue} stores them in the class
 * itself, so an undeployed application is collected together with its objects. Not thread-safe.
 */
final class ClassScopedObjects extends ClassValue<Map<String, Object>> {

  /** For each key, the class in whose {@link ClassValue} entry the object is stored. */
  private final Map<String, WeakReference<Class<?>>> owners = new HashMap<>();

  @Override
  protected Map<String, Object> computeValue(Class<?> owner) {
    return new HashMap<>();
  }

  void keep(String key, Object object, Class<?> owner) {
    get(owner).put(key, object);
    owners.put(key, new WeakReference<>(owner));
  }

  void release(String key) {
    var reference = owners.remove(key);
    var owner = reference == null ? null : reference.get();
    if (owner != null) {
      get(owner).remove(key);
    }
  }
}
