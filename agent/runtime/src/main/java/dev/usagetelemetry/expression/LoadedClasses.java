package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.JvmClasses;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes that the server has loaded, but never loads one, since that could run static
 * initializers. It caches its results, so each report creates a new instance.
 */
final class LoadedClasses {

  private final JvmClasses jvm;
  private final Map<String, Class<?>[]> found = new ConcurrentHashMap<>();

  LoadedClasses(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /**
   * Returns the already loaded class of this name that is visible from the given class loader; null
   * if there is none.
   */
  @Nullable Class<?> find(String name, @Nullable ClassLoader loader) {
    var candidates = found.computeIfAbsent(name, this::named);
    return candidates.length == 0 ? null : jvm.find(candidates, name, loader);
  }

  private Class<?>[] named(String name) {
    return Stream.of(jvm.loaded())
        .filter(loaded -> loaded.getName().equals(name))
        .toArray(Class<?>[]::new);
  }
}
