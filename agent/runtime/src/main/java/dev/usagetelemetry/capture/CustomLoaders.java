package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this JVM has had no, one or several class loaders besides the JDK's and the
 * agent's. Such a loader may belong to an application that is undeployed later, though a single one
 * is usually the server's own, as in a Spring Boot jar.
 */
final class CustomLoaders {

  private final JvmClasses jvm;
  private final ClassLoader system = ClassLoader.getSystemClassLoader();
  private final @Nullable ClassLoader platform = system.getParent();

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
    return loader != null && !areSeveral && isCustom(loader) && !isFirst(loader) && addNew(loader);
  }

  private synchronized boolean addNew(ClassLoader loader) {
    if (first == null) {
      first = new WeakReference<>(loader);
    } else if (!isFirst(loader)) {
      areSeveral = true;
    }
    return true;
  }

  /**
   * Returns whether this JVM has had no class loader besides the JDK's, the agent's and that of the
   * given class.
   */
  boolean hasNoneBesidesLoaderOf(Class<?> type) {
    if (!hasSeenEarlierClasses && !areSeveral) {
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

  private boolean isCustom(ClassLoader loader) {
    return loader != system && loader != platform && !Retention.isHelper(loader);
  }
}
