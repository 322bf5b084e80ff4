package dev.usagetelemetry.capture;

import dev.usagetelemetry.entry.AwakeAgent;
import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this JVM has had no, one or several class loaders besides the JDK's and the
 * agent's. Such a loader may belong to an application that is undeployed later, though a single one
 * is usually the server's own, as in a Spring Boot jar.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class CustomLoaders {

  private final JvmClasses jvm;
  private final ClassLoader system = ClassLoader.getSystemClassLoader();
  private final @Nullable ClassLoader platform = system.getParent();
  private final @Nullable ClassLoader ofAgentEntry = AwakeAgent.class.getClassLoader();

  private volatile @Nullable WeakReference<ClassLoader> first;
  private volatile boolean areSeveral;
  private volatile boolean hasSeenEarlierClasses;

  CustomLoaders(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /**
   * Notes the loader of a class, usually without a lock, since this is called for each class that
   * the JVM loads.
   *
   * @return whether this call has found the first or the second loader that is neither the JDK's
   *     nor the agent's
   */
  boolean add(@Nullable ClassLoader loader) {
    return loader != null && !areSeveral && !isFirst(loader) && isCustom(loader) && addNew(loader);
  }

  private synchronized boolean addNew(ClassLoader loader) {
    if (first == null) {
      first = new WeakReference<>(loader);
      return true;
    } else if (!isFirst(loader)) {
      areSeveral = true;
    }
    return areSeveral;
  }

  boolean areSeveral() {
    return areSeveral;
  }

  /**
   * Returns whether this JVM has had no class loader besides the JDK's, the agent's and that of the
   * given class.
   */
  boolean hasNoneBesidesLoaderOf(Class<?> type) {
    if (!hasSeenEarlierClasses && !areSeveral) {
      add(type.getClassLoader());
      for (var loaded : jvm.loaded()) {
        add(loaded.getClassLoader());
      }
      hasSeenEarlierClasses = true;
    }
    return !areSeveral && (first == null || isFirst(type.getClassLoader()));
  }

  private boolean isFirst(@Nullable ClassLoader loader) {
    var known = first;
    return loader != null && known != null && known.get() == loader;
  }

  /** Returns whether a class loader is neither the JDK's nor the agent's. */
  boolean isCustom(@Nullable ClassLoader loader) {
    if (loader == null || loader == system || loader == platform || loader == ofAgentEntry) {
      return false;
    }
    var name = loader.getClass().getName();
    return !isInternalToJdk(name) && !name.equals("dev.usagetelemetry.entry.IsolatedLoader");
  }

  /**
   * Returns whether the JDK uses a class of loaders for its own purposes, such as reflection, XSLT
   * or scripts. Those of {@code jdk.internal.loader} load a module layer, which may be a plug-in.
   */
  private static boolean isInternalToJdk(String className) {
    return className.startsWith("sun.")
        || className.startsWith("com.sun.org.apache.")
        || (className.startsWith("jdk.") && !className.startsWith("jdk.internal.loader."));
  }

  /**
   * Returns the class whose loader limits how long an object may be kept alive: the instrumented
   * class or the object's class, whichever has the shorter-lived loader. Null if neither loader is
   * sure to outlive the other.
   */
  static @Nullable Class<?> ownerOf(Object object, Class<?> woven) {
    var owner = outlives(object.getClass().getClassLoader(), woven) ? woven : object.getClass();
    return outlives(woven.getClassLoader(), owner) ? owner : null;
  }

  /**
   * Returns whether a loader lives at least as long as a class: it is the system loader, the
   * class's loader, or an ancestor of either.
   */
  static boolean outlives(@Nullable ClassLoader loader, Class<?> type) {
    return isAtOrAbove(loader, type.getClassLoader()) || isOfTheJvm(loader);
  }

  /** Returns whether a loader is the system loader or an ancestor, and so is never discarded. */
  static boolean isOfTheJvm(@Nullable ClassLoader loader) {
    return isAtOrAbove(loader, ClassLoader.getSystemClassLoader());
  }

  private static boolean isAtOrAbove(@Nullable ClassLoader loader, @Nullable ClassLoader child) {
    var at = child;
    while (at != null && at != loader) {
      at = at.getParent();
    }
    return at == loader;
  }
}
