package dev.usagetelemetry.model;

import jdk.internal.misc.Unsafe;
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

  /**
   * Returns whether a class's static initializer has completed. If not, reflection would run it, or
   * wait for it. Being loaded shows no use: an AOT cache loads all classes of its training run.
   *
   * <p>No public API has the answer. The call is direct, since a reflective one made each start on
   * JDK 25 load six more classes. {@code DispatcherBridge} has opened the package.
   *
   * @throws LinkageError if this JDK does not answer
   */
  static boolean isInitialized(Class<?> type) {
    return !Unsafe.getUnsafe().shouldBeInitialized(type);
  }

  /** Opens all packages of a module to the agent, for a library that is on the module path. */
  default void open(Module module) {}

  /** Opens the package of one class to the agent, even a package of the JDK. */
  default void openPackageOf(Class<?> type) {}
}
