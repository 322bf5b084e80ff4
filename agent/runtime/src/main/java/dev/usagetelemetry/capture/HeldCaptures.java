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
 * <p>A stop releases everything. The next start holds only what was captured since that stop,
 * unless the very same server starts again.
 */
final class HeldCaptures {

  /** The most servers that are held from sets, in case their {@code until} hook misses a stop. */
  private static final int MAX_HELD_FROM_SETS = 8;

  /** A capture whose hook has fired. */
  private static final class Capture {
    final Hook hook;
    final WeakReference<Class<?>> woven;

    /** The server that this capture stands for; null unless the hook means {@code started}. */
    volatile @Nullable WeakReference<Object> server;

    volatile @Nullable Hold hold;

    Capture(Hook hook, Class<?> woven) {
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
  private final CustomLoaders loaders;
  private final JvmClasses jvm;
  private final ApplicationStarts applicationStarts;

  /** The captures since the last stop, by name. Hooks read this map without the lock. */
  private final Map<String, Capture> current = new ConcurrentHashMap<>();

  private final Map<String, Capture> beforeStop = new HashMap<>();
  private final List<Hold> heldFromSets = new ArrayList<>(0);
  private volatile boolean isStopped;

  HeldCaptures(CapturedObjects objects, CustomLoaders loaders, JvmClasses jvm) {
    this.objects = objects;
    this.loaders = loaders;
    this.jvm = jvm;
    this.applicationStarts = new ApplicationStarts(loaders, jvm);
  }

  /**
   * Holds the object that a hook has captured. A hook may be on a hot method, so one that fires
   * again usually allocates nothing and does not take this object's lock.
   */
  void keep(Hook hook, Class<?> woven, Object taken) {
    var known = current.get(hook.slot());
    if (hook.meaning() == Meaning.STARTED) {
      if (known == null || !known.isOfServer(taken)) {
        keepServer(hook, woven, taken);
      }
      return;
    }
    var hold = known == null ? null : known.hold;
    var isHeld = hold != null && hold.follow(objects, hook.slot());
    if (known == null || (!isHeld && ownerIfSafe(hook, woven, taken) != null)) {
      keepOther(hook, woven);
    }
  }

  private synchronized void keepOther(Hook hook, Class<?> woven) {
    hold(replaceCapture(hook, woven));
  }

  private synchronized void keepServer(Hook hook, Class<?> woven, Object server) {
    applicationStarts.note(server, CustomLoaders.ownerOf(server, woven));
    var earlier = beforeStop.get(hook.slot());
    // A program that only replaces its listener, and creates nothing else, is still the same
    // server.
    var isOnlyNewListener = hook.effect() == Effect.KEEP_ALL && current.isEmpty();
    if (earlier != null && (earlier.isOfServer(server) || isOnlyNewListener)) {
      restoreCapturesBeforeStop();
    }
    var reported = objects.peek(hook.slot());
    var isQueued = hook.effect() == Effect.KEEP_FIRST && reported != null && reported != server;
    if (isQueued) {
      return;
    }
    var capture = replaceCapture(hook, woven);
    capture.server = new WeakReference<>(server);
    if (isStopped) {
      resume();
    } else {
      objects.recordStart(System.nanoTime());
      hold(capture);
    }
    if (hook.effect() == Effect.KEEP_ALL) {
      holdFromSet(hook, woven, server);
    }
  }

  private Capture replaceCapture(Hook hook, Class<?> woven) {
    var capture = new Capture(hook, woven);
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

  /** Releases a server that has left its set. If no server is left, that is a stop. */
  void remove(String slot, Object server) {
    var capture = current.get(slot);
    if (capture == null || !capture.meansStarted()) {
      return;
    }
    synchronized (this) {
      releaseFromSets(server);
      if (isAnyServerLeft()) {
        capture.server = null;
      } else {
        capture.server = new WeakReference<>(server);
        stop();
      }
    }
  }

  private boolean isAnyServerLeft() {
    for (var capture : current.values()) {
      if (capture.meansStarted()
          && (capture.hook.effect() != Effect.KEEP_ALL || objects.hasAny(capture.hook.slot()))) {
        return true;
      }
    }
    return false;
  }

  synchronized void stop() {
    if (isStopped) {
      return;
    }
    isStopped = true;
    objects.recordStop();
    beforeStop.putAll(current);
    for (var capture : beforeStop.values()) {
      forget(capture);
    }
    for (var hold : heldFromSets) {
      hold.release();
    }
    heldFromSets.clear();
  }

  private void forget(Capture capture) {
    current.remove(capture.hook.slot());
    capture.release();
  }

  /**
   * Holds the objects of a server that has started after a stop, or has taken over from another.
   */
  synchronized void resume() {
    var wasStopped = isStopped;
    isStopped = false;
    objects.recordStart(System.nanoTime());
    if (wasStopped && current.isEmpty()) {
      // The product has no object that means "started", and has created nothing for this start.
      restoreCapturesBeforeStop();
    }
    beforeStop.clear();
    for (var capture : current.values()) {
      var object = objects.peek(capture.hook.slot());
      if (wasStopped) {
        hold(capture);
      } else if (capture.meansStarted()
          && capture.hook.effect() == Effect.KEEP_FIRST
          && object != null
          && !capture.isOfServer(object)) {
        takeOver(capture.hook, object);
      }
    }
  }

  /**
   * Holds the queued server that is reported now. The objects of {@code "keep": "first"} belong to
   * the stopped server, which was the oldest, while the latest objects may be the successor's.
   */
  private void takeOver(Hook hook, Object successor) {
    for (var capture : current.values()) {
      if (capture.hook.effect() == Effect.KEEP_FIRST) {
        forget(capture);
        objects.setOutdated(capture.hook.slot());
      }
    }
    var woven = objects.hostClass();
    if (woven != null) {
      var capture = replaceCapture(hook, woven);
      capture.server = new WeakReference<>(successor);
      hold(capture);
    }
  }

  /**
   * Lets go of an object that is no longer captured. The caller has the lock of the captured
   * objects, so taking this object's lock could deadlock.
   */
  void release(String slot) {
    var capture = current.get(slot);
    var hold = capture == null ? null : capture.hold;
    if (hold != null) {
      hold.follow(objects, slot);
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

  synchronized void releaseAllButServers() {
    for (var capture : current.values()) {
      if (!capture.meansStarted()) {
        capture.release();
      }
    }
  }

  /** Holds the single object of a capture in place of an earlier one, if that is safe. */
  private void hold(Capture capture) {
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
   * Returns the class whose loader limits how long an object may be held. Null while the server is
   * stopped, or if the object could keep an undeployed application alive.
   */
  private @Nullable Class<?> ownerIfSafe(Hook hook, Class<?> woven, Object object) {
    var isServer = hook.meaning() == Meaning.STARTED;
    if (isStopped || (isServer ? applicationStarts.mayInclude(object) : loaders.areSeveral())) {
      return null;
    }
    var owner = CustomLoaders.ownerOf(object, woven);
    return isServer || (owner != null && loaders.hasNoneBesidesLoaderOf(owner)) ? owner : null;
  }
}
