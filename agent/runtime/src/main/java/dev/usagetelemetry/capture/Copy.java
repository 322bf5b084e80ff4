package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What a profile has captured in one class loader, such as that of one deployed war. It refers to
 * the loader only weakly. Of the sets, a copy has only those of servers and of configurations.
 */
final class Copy {
  private final WeakReference<@Nullable ClassLoader> loader;
  final Map<String, Capture> captures = new ConcurrentHashMap<>(2);
  final HostClass host;
  private final ServerQueue queue;
  private final ServerRun run;

  /** The names of the captures that have signaled a start. */
  final Set<String> starts = ConcurrentHashMap.newKeySet(1);

  /** Whether a hook of this copy has signaled a stop, and none a start since. */
  volatile boolean hasStopped;

  /** Whether the server that this copy started last has stopped, whatever its other servers do. */
  volatile boolean hasLatestStopped;

  /** Whether this copy has started a server while another of its servers ran. */
  private volatile boolean hasSeveralServers;

  Copy(@Nullable ClassLoader loader, HostClass host, ServerRun run) {
    this.loader = new WeakReference<>(loader);
    this.host = host;
    this.queue = new ServerQueue(host);
    this.run = run;
  }

  /** Records what a hook says about this copy's server. */
  void signal(Hook hook, Class<?> woven, @Nullable Object object) {
    if (hook.meaning() == Meaning.STOPPING) {
      hasStopped = queue.successorAtStopOf(object) == null;
    } else if (hook.meaning() == Meaning.STARTED) {
      host.recordHook(woven, Meaning.STARTED);
      starts.add(hook.slot());
      var capture = captures.get(hook.slot());
      hasSeveralServers = !hasStopped && (hasSeveralServers || isAnother(capture, object));
      hasLatestStopped = false;
      hasStopped = false;
    } else if (hasStopped && hook.meaning() == Meaning.PRESENT) {
      hasStopped = false;
    }
  }

  private static boolean isAnother(@Nullable Capture capture, @Nullable Object server) {
    return capture != null && capture.peek() != null && capture.peek() != server;
  }

  /** Records a stop that the hook's condition has rejected. The copy counts on if it may serve. */
  void stopLatest(Object server) {
    hasLatestStopped = true;
    if (!hasSeveralServers) {
      hasStopped = queue.successorAtStopOf(server) == null;
    }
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
