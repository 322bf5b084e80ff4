package dev.usagetelemetry.model;

import org.jspecify.annotations.Nullable;

/** The loaded classes of a JVM, as {@code Instrumentation} lists them. */
@FunctionalInterface
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public interface JvmClasses {

  Class<?>[] loaded();

  /**
   * Returns the classes that the JVM has obtained through this loader, whichever loader defined
   * them. They show what a module sees in JBoss Modules and Equinox, without calling either.
   */
  default Class<?>[] initiatedBy(@Nullable ClassLoader loader) {
    return new Class<?>[0];
  }

  /**
   * Finds the loaded class of this name that a loader sees: the loader or an ancestor has defined
   * it, or another loader has passed it on, as in JBoss Modules and Equinox. Never loads a class.
   *
   * @param among the loaded classes
   * @return null if there is no such class
   */
  default @Nullable Class<?> find(Class<?>[] among, String name, @Nullable ClassLoader loader) {
    for (var at = loader; at != null; at = at.getParent()) {
      var own = definedBy(at, among, name);
      if (own != null) {
        return own;
      }
    }
    var bootstrap = definedBy(null, among, name);
    return bootstrap == null ? ofName(name, initiatedBy(loader)) : bootstrap;
  }

  static @Nullable Class<?> definedBy(@Nullable ClassLoader loader, Class<?>[] among, String name) {
    for (var candidate : among) {
      if (candidate.getClassLoader() == loader && candidate.getName().equals(name)) {
        return candidate;
      }
    }
    return null;
  }

  static @Nullable Class<?> ofName(String name, Class<?>[] among) {
    for (var candidate : among) {
      if (candidate.getName().equals(name)) {
        return candidate;
      }
    }
    return null;
  }

  /** Opens all packages of a module to the agent, for a library that is on the module path. */
  default void open(Module module) {}

  /** Opens the package of one class to the agent, even a package of the JDK. */
  default void openPackageOf(Class<?> type) {}
}
