package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the single objects that a profile has captured alive until the server stops. Many programs
 * drop their server's object once its threads run, and its values would vanish with the next
 * garbage collection.
 *
 * <p>The agent itself never refers to such an object strongly. The reference is stored in the
 * object's {@linkplain CapturedObject#owner owning class}, through a {@link ClassValue}, so it
 * lasts only as long as that class's loader. An undeployed application is therefore collected
 * together with its server, even if no hook has seen a stop.
 *
 * <p>An object other than the server itself may refer to one of the server's applications, and
 * nothing tells the agent when that application is undeployed. Such an object is kept only while
 * the JVM has no class loader that could be an application's (docs/decisions/0043).
 */
public final class Retention extends ClassValue<Map<String, Object>> {

  private final CapturedObjects captured;

  /** The class in which the object of each capture is stored, by the name of the capture. */
  private final Map<String, WeakReference<Class<?>>> owners = new HashMap<>();

  private boolean isStopped;

  public Retention(CapturedObjects captured) {
    this.captured = captured;
  }

  @Override
  protected Map<String, Object> computeValue(Class<?> owner) {
    return new HashMap<>();
  }

  /** Keeps the current object of a capture, if that is safe, and releases its previous object. */
  public synchronized void update(String slot, CustomLoaders loaders) {
    release(slot);
    var current = isStopped ? null : captured.singles().get(slot);
    if (current == null) {
      return;
    }
    var owner = current.owner();
    var object = current.object();
    if (owner != null && object != null && (current.isServer() || loaders.areOnlyThatOf(owner))) {
      get(owner).put(slot, object);
      owners.put(slot, new WeakReference<>(owner));
    }
  }

  /** Called when a class loader has appeared, which the other objects may come to refer to. */
  public synchronized void releaseAllButTheServer() {
    for (var slot : owners.keySet().toArray(new String[0])) {
      var current = captured.singles().get(slot);
      if (current == null || !current.isServer()) {
        release(slot);
      }
    }
  }

  /** Keeps the objects of a server that has started, or has taken over from one that stopped. */
  public synchronized void serverRuns(CustomLoaders loaders) {
    isStopped = false;
    for (var slot : captured.singles().keySet()) {
      update(slot, loaders);
    }
  }

  /** Releases all objects, and keeps no new ones until the next start. */
  public synchronized void serverStopped() {
    isStopped = true;
    for (var slot : owners.keySet().toArray(new String[0])) {
      release(slot);
    }
  }

  private void release(String slot) {
    var reference = owners.remove(slot);
    var owner = reference == null ? null : reference.get();
    if (owner != null) {
      get(owner).remove(slot);
    }
  }
}
