package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.JvmClasses;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes that the server has already initialized. Using a class that is only on the class
 * path, or only loaded, would start a logging framework that the server has not chosen.
 */
public final class ServerClasses {

  private final ClassLoader loader;
  private final JvmClasses jvm;
  private final Class<?>[] loaded;

  ServerClasses(ClassLoader loader, JvmClasses jvm) {
    this(loader, jvm, jvm.loaded());
  }

  private ServerClasses(ClassLoader loader, JvmClasses jvm, Class<?>[] loaded) {
    this.loader = loader;
    this.jvm = jvm;
    this.loaded = loaded;
  }

  /**
   * Returns the loaded classes as a library's class loader sees them; returns {@code this} if that
   * is the boot loader.
   */
  ServerClasses seenBy(Class<?> library) {
    var libraryLoader = library.getClassLoader();
    return libraryLoader == null ? this : new ServerClasses(libraryLoader, jvm, loaded);
  }

  ClassLoader loader() {
    return loader;
  }

  @Nullable Class<?> find(String name) {
    var found = jvm.find(loaded, name, loader);
    return found != null && JvmClasses.isInitialized(found) ? found : null;
  }

  boolean hasJdkClass(String module, String name) {
    return hasJdkClass(loaded, module, name);
  }

  /**
   * Returns whether a class of a JDK module is among these classes, and initialized. Checks the
   * module before the name, since creating the names of all classes of a server took 5 ms.
   */
  static boolean hasJdkClass(Class<?>[] loaded, String module, String name) {
    var owner = ModuleLayer.boot().findModule(module).orElse(null);
    for (var candidate : loaded) {
      if (candidate.getModule() == owner && candidate.getName().equals(name)) {
        return JvmClasses.isInitialized(candidate);
      }
    }
    return false;
  }

  void open(Module module) {
    jvm.open(module);
  }

  /**
   * Opens the modules of a logger's class, its superclasses and its logging framework to the agent,
   * except {@code java.base}.
   */
  void openFrameworkOf(Object logger) {
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      jvm.open(type.getModule());
    }
    // A framework may have its appenders in another module than its loggers.
    var layer = logger.getClass().getModule().getLayer();
    if (layer != null && logger.getClass().getClassLoader() != null) {
      for (var module : layer.modules()) {
        if (KnownCode.isOfAFramework(module.getName())) {
          jvm.open(module);
        }
      }
    }
  }

  /**
   * Returns whether the class loader of {@code known} has an initialized class of this name. Some
   * classes of a logging framework are initialized only at its first use, and so show that the
   * server has used it.
   */
  boolean hasSibling(Class<?> known, String name) {
    var sibling = JvmClasses.definedBy(known.getClassLoader(), loaded, name);
    return sibling != null && JvmClasses.isInitialized(sibling);
  }

  /**
   * Returns the class of this name that the class loader of {@code known} has already loaded.
   *
   * @throws ClassNotFoundException if there is none
   */
  Class<?> sibling(Class<?> known, String name) throws ClassNotFoundException {
    var sibling = JvmClasses.definedBy(known.getClassLoader(), loaded, name);
    if (sibling == null) {
      sibling = JvmClasses.ofName(name, jvm.initiatedBy(known.getClassLoader()));
    }
    if (sibling == null) {
      throw new ClassNotFoundException(name);
    }
    return sibling;
  }
}
