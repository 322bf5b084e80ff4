package dev.usagetelemetry.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Assigns each signal of a profile to a {@link Deployment}, on the server's threads. */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class Deployments {
  private static final int MAX_CLASS_NAMES = 1_000;

  private final ServerRun run;
  private final LoadersInUse loaders;

  /** Guarded by this object's lock. */
  private final Map<@Nullable ClassLoader, Deployment> byLoader = new WeakHashMap<>(2);

  /** The deployment that has last signaled in a class of each name. Spares a hot hook the lock. */
  private final Map<String, Deployment> byClassName = new ConcurrentHashMap<>(2);

  /** The deployment that was created last, guarded by this object's lock. */
  private @Nullable Deployment lastCreated;

  private volatile boolean hasRepeatedClass;

  Deployments(ServerRun run, LoadersInUse loaders) {
    this.run = run;
    this.loaders = loaders;
  }

  /** Returns the deployment of a hook's class, or of the war whose object a shared class takes. */
  Deployment of(Class<?> woven, @Nullable Object object) {
    var ofObject = object == null ? null : object.getClass().getClassLoader();
    var inner =
        object == null || ofObject == null || ofObject == woven.getClassLoader()
            ? woven
            : CustomLoaders.ownerOf(object, woven);
    var owner = inner == null ? woven : inner;
    var known = byClassName.get(owner.getName());
    return known != null && known.loader() == owner.getClassLoader() ? known : find(owner, woven);
  }

  private synchronized Deployment find(Class<?> owner, Class<?> woven) {
    var deployment = byLoader.get(owner.getClassLoader());
    if (deployment == null) {
      deployment = new Deployment(owner.getClassLoader(), new HostClass(loaders, woven), run);
      byLoader.put(owner.getClassLoader(), deployment);
      lastCreated = deployment;
    }
    // Generated classes have ever new names.
    if (byClassName.size() >= MAX_CLASS_NAMES) {
      byClassName.clear();
    }
    var before = byClassName.put(owner.getName(), deployment);
    hasRepeatedClass |= before != null && before != deployment;
    return deployment;
  }

  /** Returns the deployments whose classes are still loaded, in no order. */
  synchronized List<Deployment> loaded() {
    // Most servers have one deployment, and iterating would load three classes at their start.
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
