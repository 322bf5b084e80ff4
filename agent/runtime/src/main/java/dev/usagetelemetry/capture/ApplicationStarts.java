package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a deployed application has started from its container's libraries. Such a server
 * may refer to the application, so the agent must not keep it alive. Not thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class ApplicationStarts {

  private static final int MAX_KNOWN_CALLERS = 2_000;

  private final CustomLoaders loaders;
  private final JvmClasses jvm;

  /**
   * Whether each class that was on the stack of a start belongs to an application, by its name. A
   * repeated start therefore need not list the JVM's classes.
   */
  private final Map<String, Boolean> knownCallers = new HashMap<>(0);

  /** The loader of the server for which {@link #knownCallers} is valid. */
  private @Nullable WeakReference<@Nullable ClassLoader> serverLoader;

  private @Nullable WeakIdentitySet servers;

  ApplicationStarts(CustomLoaders loaders, JvmClasses jvm) {
    this.loaders = loaders;
    this.jvm = jvm;
  }

  /**
   * Records a server that the current thread has started, if the thread's context class loader or a
   * class on its stack may be discarded before the class {@code owner}.
   */
  void note(Object server, @Nullable Class<?> owner) {
    if (owner != null
        && (!CustomLoaders.outlives(Thread.currentThread().getContextClassLoader(), owner)
            || (!loaders.hasNoneBesidesLoaderOf(owner) && isCalledByApplication(owner)))) {
      if (servers == null) {
        servers = new WeakIdentitySet();
      }
      servers.add(server);
    }
  }

  boolean mayInclude(Object server) {
    return servers != null && (servers.isFull() || servers.contains(server));
  }

  /** Matches classes by name, since a {@code StackWalker} would load a dozen classes. */
  private boolean isCalledByApplication(Class<?> owner) {
    if (serverLoader == null
        || serverLoader.get() != owner.getClassLoader()
        || knownCallers.size() > MAX_KNOWN_CALLERS) {
      serverLoader = new WeakReference<>(owner.getClassLoader());
      knownCallers.clear();
    }
    var unknown = new HashSet<String>();
    for (var frame : new Throwable().getStackTrace()) {
      var isOfApplication = knownCallers.get(frame.getClassName());
      if (isOfApplication == null) {
        unknown.add(frame.getClassName());
      } else if (isOfApplication) {
        return true;
      }
    }
    return !unknown.isEmpty() && lookUp(unknown, owner);
  }

  /** Adds callers to the known ones, and returns whether any belongs to an application. */
  private boolean lookUp(Set<String> callers, Class<?> owner) {
    for (var name : callers) {
      knownCallers.put(name, false);
    }
    var isAnyOfApplication = false;
    for (var loaded : jvm.loaded()) {
      var loader = loaded.getClassLoader();
      if (!CustomLoaders.outlives(loader, owner)
          && loaders.isCustom(loader)
          && callers.contains(loaded.getName())) {
        knownCallers.put(loaded.getName(), true);
        isAnyOfApplication = true;
      }
    }
    return isAnyOfApplication;
  }
}
