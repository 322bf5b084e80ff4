package dev.usagetelemetry.capture;

import dev.usagetelemetry.entry.AwakeAgent;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps captured objects, other than sets of them, from being garbage collected until the server
 * stops, since many programs drop their server's object once its threads run.
 *
 * <p>No class loader may leak through this. So an object is kept no longer than its class loader
 * lives anyway ({@link ClassScopedObjects}). An object other than the server itself is kept only
 * while the JVM has no loader of an application that might be undeployed
 * (contributing/decisions/0043).
 */
public final class Retention {

  private final JvmClasses jvm;

  private final Map<String, CapturedObjects> captured = new HashMap<>();

  private final Set<String> stopped = new HashSet<>();

  /** The hook that last captured each object, by profile id and the capture's name. */
  private final Map<String, Hook> hooks = new HashMap<>();

  /**
   * The instrumented class that last captured each object, by profile id and the capture's name.
   */
  private final Map<String, WeakReference<Class<?>>> wovenClasses = new HashMap<>();

  private final Map<String, Object> onClassPath = new HashMap<>();
  private @Nullable ClassScopedObjects inOtherLoaders;
  private @Nullable WeakIdentitySet startedByApplications;
  private volatile @Nullable CustomLoaders loaders;

  public Retention(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /**
   * Protects the object that is now captured under a hook's name from garbage collection, in place
   * of any earlier one, unless that could leak a class loader. Call this on the thread on which the
   * hook has fired.
   */
  public synchronized void keep(CapturedObjects objects, Hook hook, Class<?> woven, Object taken) {
    if (hook.meaning() == Hook.Meaning.STARTED) {
      noteStarter(taken, ownerOf(taken, woven));
    } else if (loaders == null) {
      loaders = new CustomLoaders(jvm);
    }
    var key = hook.profile() + " " + hook.slot();
    captured.put(hook.profile(), objects);
    hooks.put(key, hook);
    wovenClasses.put(key, new WeakReference<>(woven));
    update(key, hook);
  }

  /**
   * Records whether a web application has started this server from its container's libraries,
   * judging by the thread's context class loader and stack. Such a server refers to the application
   * and must not be kept alive.
   */
  private void noteStarter(Object server, @Nullable Class<?> owner) {
    if (owner != null
        && (!outlives(Thread.currentThread().getContextClassLoader(), owner)
            || isCalledByApplication(owner))) {
      if (startedByApplications == null) {
        startedByApplications = new WeakIdentitySet();
      }
      startedByApplications.add(server);
    }
  }

  /**
   * Returns whether a class on the current stack has a class loader that may be discarded before
   * that of {@code owner}, such as a web application's. Matches classes by name, since a {@code
   * StackWalker} would load a dozen classes.
   */
  private boolean isCalledByApplication(Class<?> owner) {
    var callers = new HashSet<String>();
    for (var frame : new Throwable().getStackTrace()) {
      callers.add(frame.getClassName());
    }
    for (var loaded : jvm.loaded()) {
      var loader = loaded.getClassLoader();
      if (!outlives(loader, owner) && !isHelper(loader) && callers.contains(loaded.getName())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a class loader is one that the JDK makes for reflection, or belongs to the
   * agent: an isolated loader, or the loader of its entry classes.
   */
  static boolean isHelper(ClassLoader loader) {
    var name = loader.getClass().getName();
    return name.startsWith("jdk.internal.reflect.")
        || name.startsWith("sun.reflect.")
        || name.equals("dev.usagetelemetry.entry.IsolatedLoader")
        || loader == AwakeAgent.class.getClassLoader();
  }

  /**
   * Records that a profile's server has started or stopped. From a stop until the next start, its
   * captured objects are not protected from garbage collection.
   */
  public synchronized void setRunning(String profile, boolean isRunning) {
    if (isRunning) {
      stopped.remove(profile);
    } else {
      stopped.add(profile);
    }
    updateAll();
  }

  /**
   * Notes the loader of each class that the JVM loads. A new loader may be an application's, so
   * captured objects that could keep it alive are then released for garbage collection.
   */
  public void noteClassLoader(ClassLoader loader) {
    var known = loaders;
    if (known != null && known.add(loader)) {
      updateAll();
    }
  }

  private synchronized void updateAll() {
    for (var each : hooks.entrySet()) {
      update(each.getKey(), each.getValue());
    }
  }

  private void update(String key, Hook hook) {
    // Fetch the weakly held object before dropping the agent's strong reference below, which may be
    // the only one.
    var object = Objects.requireNonNull(captured.get(hook.profile())).single(hook.slot());
    onClassPath.remove(key);
    if (inOtherLoaders != null) {
      inOtherLoaders.release(key);
    }
    var woven = Objects.requireNonNull(wovenClasses.get(key)).get();
    if (object == null || woven == null || stopped.contains(hook.profile())) {
      return;
    }
    var owner = ownerOf(object, woven);
    if (owner == null || !isSafeToKeep(hook, object, owner)) {
      return;
    }
    if (isOfTheJvm(owner.getClassLoader())) {
      onClassPath.put(key, object);
    } else {
      if (inOtherLoaders == null) {
        inOtherLoaders = new ClassScopedObjects();
      }
      inOtherLoaders.keep(key, object, owner);
    }
  }

  private boolean isSafeToKeep(Hook hook, Object object, Class<?> owner) {
    var known = loaders;
    return hook.meaning() == Hook.Meaning.STARTED
        ? startedByApplications == null || !startedByApplications.contains(object)
        : known != null && known.hasNoneBesidesLoaderOf(owner);
  }

  /**
   * Returns the class whose loader limits how long an object may be kept alive: the instrumented
   * class or the object's class, whichever has the shorter-lived loader. Null if neither loader is
   * sure to outlive the other.
   */
  private static @Nullable Class<?> ownerOf(Object object, Class<?> woven) {
    var owner = outlives(object.getClass().getClassLoader(), woven) ? woven : object.getClass();
    return outlives(woven.getClassLoader(), owner) ? owner : null;
  }

  /**
   * Returns whether a loader lives at least as long as a class: it is the system loader, the
   * class's loader, or an ancestor of either.
   */
  private static boolean outlives(@Nullable ClassLoader loader, Class<?> type) {
    return isOfTheJvm(loader) || isAtOrAbove(loader, type.getClassLoader());
  }

  private static boolean isOfTheJvm(@Nullable ClassLoader loader) {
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
