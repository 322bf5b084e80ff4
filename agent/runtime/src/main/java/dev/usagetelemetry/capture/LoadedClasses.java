package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes that the server has loaded, but never loads one, since that could run static
 * initializers of the server.
 *
 * <p>Created for each report. Searches the JVM's list of classes once for each name.
 */
final class LoadedClasses {

  private final JvmClasses jvm;
  private final Map<String, Class<?>[]> found = new ConcurrentHashMap<>();

  LoadedClasses(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /**
   * Finds the loaded class of this name that the server sees.
   *
   * @param loader the loader that must see the class: it or an ancestor has defined the class, or
   *     another loader has passed it on
   * @return null if no such class is loaded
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
