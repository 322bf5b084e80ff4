package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one profile that the agent keeps alive. A server, which is an object that means
 * {@code started}, is held strongly. Any other object is held softly, so that the JVM takes it
 * before it runs out of memory.
 *
 * <p>A stop releases everything. The next start holds only what was captured since that stop, since
 * the server may have dropped the rest. The lock of the {@link ServerRun} guards all changes.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class HeldCaptures {

  /** The most servers that are held from sets, in case their {@code until} hook misses a stop. */
  private static final int MAX_HELD_FROM_SETS = 8;

  /** A capture whose hook has fired. */
  private static final class Entry {
    final Hook hook;
    final WeakReference<Class<?>> woven;

    /** The server that this capture stands for; null unless the hook means {@code started}. */
    volatile @Nullable WeakReference<Object> server;

    volatile @Nullable Hold hold;

    Entry(Hook hook, Class<?> woven) {
      this.hook = hook;
      this.woven = new WeakReference<>(woven);
    }

    boolean meansStarted() {
      return hook.meaning() == Meaning.STARTED;
    }

    boolean isOfServer(@Nullable Object object) {
      var known = server;
      return known != null && known.get() == object;
    }

    void release() {
      var known = hold;
      hold = null;
      if (known != null) {
        known.release();
      }
    }
  }

  private final CapturedObjects objects;
  private final ServerRun run;
  private final CustomLoaders loaders;
  private final JvmClasses jvm;
  private final ApplicationStarts applicationStarts;

  /** The captures since the last stop, by name. Hooks read this map without the lock. */
  private final Map<String, Entry> current = new ConcurrentHashMap<>();

  private final Map<String, Entry> beforeStop = new HashMap<>();
  private final List<Hold> heldFromSets = new ArrayList<>(0);

  HeldCaptures(CapturedObjects objects, CustomLoaders loaders, JvmClasses jvm) {
    this.objects = objects;
    this.run = objects.run();
    this.loaders = loaders;
    this.jvm = jvm;
    this.applicationStarts = new ApplicationStarts(loaders, jvm);
  }

  /**
   * Holds the object that a hook has captured. A hook may be on a hot method, so one that fires
   * again usually allocates nothing and does not take the run's lock.
   */
  void keep(Hook hook, Class<?> woven, Object taken) {
    var known = current.get(hook.slot());
    if (hook.meaning() == Meaning.STARTED) {
      if (known == null || !known.isOfServer(taken)) {
        synchronized (run) {
          keepServer(hook, woven, taken);
        }
      }
      return;
    }
    var hold = known == null ? null : known.hold;
    var isHeld = hold != null && hold.follow(objects, hook.slot());
    if (known == null || (!isHeld && ownerIfSafe(hook, woven, taken) != null)) {
      synchronized (run) {
        hold(replaceCapture(hook, woven));
      }
    }
  }

  private void keepServer(Hook hook, Class<?> woven, Object server) {
    applicationStarts.note(server, CustomLoaders.ownerOf(server, woven));
    var earlier = beforeStop.get(hook.slot());
    // A program that only replaces its listener, and creates nothing else, is still the same
    // server.
    var isOnlyNewListener = hook.effect() == Effect.KEEP_ALL && current.isEmpty();
    if (earlier != null && isOnlyNewListener && !earlier.isOfServer(server)) {
      restoreCapturesBeforeStop();
    }
    var reported = objects.peek(hook.slot());
    var isQueued = hook.effect() == Effect.KEEP_FIRST && reported != null && reported != server;
    if (isQueued) {
      return;
    }
    var capture = replaceCapture(hook, woven);
    capture.server = new WeakReference<>(server);
    hold(capture);
    if (hook.effect() == Effect.KEEP_ALL) {
      holdFromSet(hook, woven, server);
    }
  }

  private Entry replaceCapture(Hook hook, Class<?> woven) {
    var capture = new Entry(hook, woven);
    var replaced = current.put(hook.slot(), capture);
    // Take over the old hold, which may be all that keeps the object of a "first" capture alive.
    capture.hold = replaced == null ? null : replaced.hold;
    return capture;
  }

  private void restoreCapturesBeforeStop() {
    for (var capture : beforeStop.values()) {
      if (!capture.meansStarted()) {
        current.putIfAbsent(capture.hook.slot(), capture);
      }
    }
  }

  private void holdFromSet(Hook hook, Class<?> woven, Object server) {
    releaseFromSets(server);
    var owner = ownerIfSafe(hook, woven, server);
    if (owner != null && heldFromSets.size() < MAX_HELD_FROM_SETS) {
      heldFromSets.add(Hold.strongly(server, owner));
    }
  }

  /** Releases this server, and forgets the servers that have gone with their class loader. */
  private void releaseFromSets(Object server) {
    for (var i = heldFromSets.size() - 1; i >= 0; i--) {
      var held = heldFromSets.get(i).object();
      if (held == null || held == server) {
        heldFromSets.remove(i).release();
      }
    }
  }

  boolean hasServersIn(String slot) {
    var capture = current.get(slot);
    return capture != null && capture.meansStarted();
  }

  /** Releases a server that has left its set, and returns whether no server is left. */
  boolean removeWasLast(String slot, Object server) {
    releaseFromSets(server);
    var isLast = true;
    for (var each : current.values()) {
      isLast &=
          !each.meansStarted()
              || (each.hook.effect() == Effect.KEEP_ALL && !objects.hasAny(each.hook.slot()));
    }
    var capture = current.get(slot);
    if (capture != null) {
      capture.server = isLast ? new WeakReference<>(server) : null;
    }
    return isLast;
  }

  void stopped() {
    beforeStop.putAll(current);
    for (var capture : beforeStop.values()) {
      forget(capture);
    }
    for (var hold : heldFromSets) {
      hold.release();
    }
    heldFromSets.clear();
  }

  private void forget(Entry capture) {
    current.remove(capture.hook.slot());
    capture.release();
  }

  void started(boolean isAfterStop) {
    if (isAfterStop && current.isEmpty()) {
      // The product has no object that means "started", and has created nothing for this start.
      restoreCapturesBeforeStop();
    }
    beforeStop.clear();
    for (var capture : current.values()) {
      // A start that was noticed late can also make a settled capture give up its object.
      if (isAfterStop || objects.isAmbiguous(capture.hook.slot())) {
        hold(capture);
      }
    }
  }

  /**
   * Holds the queued server that is reported now. The objects of {@code "keep": "first"} belong to
   * the stopped server, which was the oldest, while the latest objects may be the successor's.
   */
  void takenOver(Object successor) {
    Hook start = null;
    for (var capture : current.values()) {
      if (capture.hook.effect() == Effect.KEEP_FIRST) {
        forget(capture);
        start =
            objects.peek(capture.hook.slot()) == successor && capture.meansStarted()
                ? capture.hook
                : start;
      }
    }
    var woven = objects.hostClass();
    if (start != null && woven != null) {
      var capture = replaceCapture(start, woven);
      capture.server = new WeakReference<>(successor);
      hold(capture);
    }
  }

  void addPinsTo(List<@Nullable Object> pins) {
    for (var capture : current.values()) {
      var hold = capture.hold;
      if (hold != null) {
        pins.add(hold.pin());
      }
    }
  }

  void releaseAllButServers() {
    synchronized (run) {
      for (var capture : current.values()) {
        if (!capture.meansStarted()) {
          capture.release();
        }
      }
    }
  }

  /** Holds the single object of a capture in place of an earlier one, if that is safe. */
  private void hold(Entry capture) {
    // Fetch the object before the release, which may drop the only reference that is not weak.
    var object = objects.peek(capture.hook.slot());
    var woven = capture.woven.get();
    capture.release();
    if (object == null || woven == null || capture.hook.effect() == Effect.KEEP_ALL) {
      return;
    }
    var owner = ownerIfSafe(capture.hook, woven, object);
    if (owner != null) {
      capture.hold =
          capture.meansStarted() ? Hold.strongly(object, owner) : Hold.softly(object, owner, jvm);
    }
  }

  /**
   * Returns the class whose loader limits how long an object may be held. Null if the object could
   * keep an undeployed application alive, and between a stop and a start, which a server brings.
   */
  private @Nullable Class<?> ownerIfSafe(Hook hook, Class<?> woven, Object object) {
    var isServer = hook.meaning() == Meaning.STARTED;
    if (isServer ? applicationStarts.mayInclude(object) : run.isPaused() || loaders.areSeveral()) {
      return null;
    }
    var owner = CustomLoaders.ownerOf(object, woven);
    return isServer || (owner != null && loaders.hasNoneBesidesLoaderOf(owner)) ? owner : null;
  }
}
