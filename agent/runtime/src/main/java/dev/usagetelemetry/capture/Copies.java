package dev.usagetelemetry.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Assigns each signal of a profile to a {@link Copy}, on the server's threads. */
final class Copies {
  private static final int MAX_CLASS_NAMES = 1_000;

  private final ServerRun run;
  private final LoadersInUse loaders;

  /** Guarded by this object's lock. */
  private final Map<@Nullable ClassLoader, Copy> byLoader = new WeakHashMap<>(2);

  /** The copy that has last signaled in a class of each name. Spares a hot hook the lock. */
  private final Map<String, Copy> byClassName = new ConcurrentHashMap<>(2);

  /** The copy that was created last, guarded by this object's lock. */
  private @Nullable Copy lastCreated;

  private volatile boolean hasRepeatedClass;

  Copies(ServerRun run, LoadersInUse loaders) {
    this.run = run;
    this.loaders = loaders;
  }

  /** Returns the copy of a hook's class or, if a shared class takes a war's object, of that war. */
  Copy of(Class<?> woven, @Nullable Object object) {
    var ofObject = object == null ? null : object.getClass().getClassLoader();
    var inner =
        object == null || ofObject == null || ofObject == woven.getClassLoader()
            ? woven
            : CustomLoaders.ownerOf(object, woven);
    var owner = inner == null ? woven : inner;
    var known = byClassName.get(owner.getName());
    return known != null && known.loader() == owner.getClassLoader() ? known : find(owner, woven);
  }

  private synchronized Copy find(Class<?> owner, Class<?> woven) {
    var copy = byLoader.get(owner.getClassLoader());
    if (copy == null) {
      copy = new Copy(owner.getClassLoader(), new HostClass(loaders, woven), run);
      byLoader.put(owner.getClassLoader(), copy);
      lastCreated = copy;
    }
    // Generated classes have ever new names.
    if (byClassName.size() >= MAX_CLASS_NAMES) {
      byClassName.clear();
    }
    var before = byClassName.put(owner.getName(), copy);
    hasRepeatedClass |= before != null && before != copy;
    return copy;
  }

  /** Returns the copies whose classes are still loaded, in no order. */
  synchronized List<Copy> loaded() {
    // Most servers have at most one copy, and iterating would load three classes at their start.
    if (byLoader.isEmpty()) {
      return List.of();
    }
    return lastCreated != null && byLoader.size() == 1 && byLoader.containsValue(lastCreated)
        ? List.of(lastCreated)
        : new ArrayList<>(byLoader.values());
  }

  /** Returns whether a class has come in two loaders, unlike the classes of a server's modules. */
  boolean hasRepeatedClass() {
    return hasRepeatedClass;
  }
}
