package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What a profile has captured in one class loader, such as that of one deployed war. It refers to
 * the loader only weakly. Of the sets, a deployment has only those of servers and of
 * configurations.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class Deployment {
  /** A start hook in a server's loop can bring ever new objects, which must not fill the heap. */
  private static final int MAX_REPLACED = 1_000;

  private final WeakReference<@Nullable ClassLoader> loader;
  final Map<String, Capture> captures = new ConcurrentHashMap<>(2);
  final HostClass host;
  private final ServerQueue queue;
  private final ServerRun run;

  /** The names of the captures that have signaled a start. */
  final Set<String> starts = ConcurrentHashMap.newKeySet(1);

  /** Whether the server that this deployment's capture has is known to have stopped. */
  private volatile boolean hasLatestStopped;

  /** The servers that still run, although a later one has taken their place in the capture. */
  private volatile @Nullable WeakIdentitySet replaced;

  /** Whether a hook has signaled since the last stop that a server is about to start. */
  private volatile boolean isStartingAgain;

  Deployment(@Nullable ClassLoader loader, HostClass host, ServerRun run) {
    this.loader = new WeakReference<>(loader);
    this.host = host;
    this.queue = new ServerQueue(host);
    this.run = run;
  }

  /** Records what a hook says about this deployment's server. */
  void signal(Hook hook, Class<?> woven, @Nullable Object object) {
    if (hook.meaning() == Meaning.STOPPING) {
      var condition = hook.condition();
      stopLatest(
          condition != null && condition.kind() == Kind.CAPTURED ? condition.operand() : "",
          object);
      isStartingAgain = false;
    } else if (hook.meaning() == Meaning.STARTED) {
      host.recordHook(woven, Meaning.STARTED);
      starts.add(hook.slot());
      var capture = hook.effect() == Effect.KEEP_LATEST ? captures.get(hook.slot()) : null;
      if (capture != null && object != null && !capture.isKept(object)) {
        replace(capture.peek(), object);
      }
      hasLatestStopped = false;
    } else if (hasLatestStopped && hook.meaning() == Meaning.PRESENT) {
      isStartingAgain = true;
    }
  }

  /** Creates the set only for a second server, since its classes would add to every start. */
  private synchronized void replace(@Nullable Object latest, Object next) {
    var others = replaced == null ? new WeakIdentitySet(MAX_REPLACED) : replaced;
    if (latest != null && !hasLatestStopped) {
      others.add(latest);
    }
    others.remove(next);
    replaced = others;
  }

  /**
   * Records a stop that the hook's condition has declined, if the server is one of this deployment.
   */
  void recordDeclinedStop(String slot, Object server) {
    var capture = captures.get(slot);
    var others = replaced;
    if (!hasLatestStopped && capture != null && capture.isKept(server)) {
      stopLatest(slot, server);
      isStartingAgain = false;
    } else if (others != null && others.contains(server)) {
      others.remove(server);
      isStartingAgain = false;
    }
  }

  /**
   * A hook stops one server at a time only if it compares its object with the one capture that
   * means {@code started}. Any other hook stops the replaced servers too.
   */
  private void stopLatest(String comparedSlot, @Nullable Object server) {
    hasLatestStopped = queue.successorAtStopOf(server) == null;
    if (starts.size() != 1 || !starts.contains(comparedSlot)) {
      replaced = null;
    }
  }

  /** Returns whether each server of this deployment is known to have stopped. */
  boolean haveServersStopped() {
    var others = replaced;
    return hasLatestStopped && (others == null || others.isEmpty());
  }

  boolean hasStopped() {
    return haveServersStopped() && !isStartingAgain;
  }

  /** Stores an object that the JVM's capture of the same name has just been given. */
  void keep(Hook hook, Class<?> woven, Object object, Capture ofJvm) {
    var isSet = hook.effect() == Effect.KEEP_ALL || hook.effect() == Effect.DROP;
    if (isSet && hook.meaning() != Meaning.CONFIGURATION && !starts.contains(hook.slot())) {
      return;
    }
    var capture = Capture.of(hook, captures, run);
    var entry = ofJvm.kept;
    if (Capture.isOldestServer(hook)) {
      queue.add(capture, woven, object);
    } else if (hook.effect() == Effect.KEEP_LATEST && entry != null && entry.peek() == object) {
      // Share the entry, since a second weak reference would slow down a hot hook.
      if (capture.kept != entry) {
        capture.kept = entry;
      }
    } else if (!capture.ignores(object)) {
      capture.keep(hook, woven, object);
    }
  }

  boolean hasStarted() {
    return !starts.isEmpty();
  }

  /** Returns null for the boot loader, and once the classes are unloaded. */
  @Nullable ClassLoader loader() {
    return loader.get();
  }
}
