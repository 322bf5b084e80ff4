package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Proxies;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects that the hooks of one profile have captured, each under a name (its slot). Apart from
 * small values such as numbers, they are held weakly; {@link Retention} decides which are kept
 * alive. A garbage collected object is distinguished from one that was never captured, since only
 * the latter says something about the server.
 *
 * <p>The server's threads write here, and the agent's threads read.
 */
public final class CapturedObjects {

  /**
   * The captured object for each name that holds a single object. If a name holds a set of started
   * servers, this map has the server that started last.
   */
  private final Map<String, CapturedObject> singles;

  private final Map<String, WeakIdentitySet> sets;

  private final Map<String, SettledCapture> settled;

  /**
   * For each captured object or counter whose hook has failed, by its name, the reason why its
   * value is unknown.
   */
  private final Map<String, String> unknown;

  /**
   * The instrumented class whose hook fired last. Until the server has started, the agent looks up
   * classes and resources through its class loader.
   */
  private volatile @Nullable WeakReference<Class<?>> latest;

  /**
   * The instrumented class whose hook signaled the server's start. The agent looks up the server's
   * classes and resources through its class loader.
   */
  private volatile @Nullable WeakReference<Class<?>> started;

  /**
   * The name under which the running server is captured, if the profile keeps the first server that
   * starts; null while no such server runs.
   */
  private @Nullable String runningSlot;

  private volatile @Nullable ServerQueue queuedServers;

  private boolean isRunning;

  /** When the running server has started, as a value of {@link System#nanoTime}. */
  private long startNanos;

  /**
   * Since when settled captures take no further object; null while the server is not running.
   * Unlike {@link #isRunning}, this also follows a server of which the agent holds nothing.
   */
  private @Nullable Long settledSince;

  private volatile @Nullable HeldCaptures holder;

  private final LoadersInUse loaders;

  public CapturedObjects() {
    loaders = new LoadersInUse();
    singles = new ConcurrentHashMap<>();
    sets = new ConcurrentHashMap<>();
    settled = new ConcurrentHashMap<>(0);
    unknown = new ConcurrentHashMap<>(0);
  }

  /**
   * Creates a view of the same captured objects that looks up classes and resources through the
   * class loader of {@code woven}, one application's copy of a hooked class.
   */
  public CapturedObjects(CapturedObjects all, Class<?> woven) {
    loaders = all.loaders;
    singles = all.singles;
    sets = all.sets;
    settled = all.settled;
    unknown = all.unknown;
    latest = new WeakReference<>(woven);
  }

  public void keep(Hook hook, Class<?> woven, @Nullable Object object) {
    var reference = latest;
    var previous = reference == null ? null : reference.get();
    if (reference == null || previous != woven) {
      if (previous == null || previous.getClassLoader() != woven.getClassLoader()) {
        loaders.recordHookIn(woven);
      }
      reference = new WeakReference<>(woven);
      latest = reference;
    }
    if (hook.meaning() == Meaning.STARTED) {
      if (hook.effect() == Effect.KEEP_FIRST && object != null) {
        keepFirstThatRuns(hook.slot(), reference, object);
        return;
      }
      started = reference;
    } else if (hook.meaning() == Meaning.PRESENT
        && started != reference
        && isFirstOwnClass(woven)) {
      started = reference;
    }
    if (object == null) {
      return;
    }
    var effect = hook.effect();
    if (effect == Effect.KEEP_ALL || effect == Effect.DROP) {
      var set = sets.get(hook.slot());
      if (set == null) {
        var fresh = new WeakIdentitySet();
        var other = sets.putIfAbsent(hook.slot(), fresh);
        set = other == null ? fresh : other;
      }
      if (effect == Effect.DROP) {
        set.remove(object);
        // The object has left the set explicitly, as a server does when it stops. Forget the last
        // started server too, or an empty set would later pass for garbage collected.
        singles.remove(hook.slot());
      } else {
        set.add(object);
        if (hook.meaning() == Meaning.STARTED) {
          singles.put(hook.slot(), new CapturedObject(object));
        }
      }
    } else if (effect == Effect.KEEP_LATEST) {
      if (ofRunningServer(hook.slot()) != object) {
        singles.put(hook.slot(), new CapturedObject(object));
      }
      unknown.remove(hook.slot());
    } else if (effect == Effect.KEEP_SETTLED) {
      keepSettled(hook.slot(), object);
    } else if (ofRunningServer(hook.slot()) == null) {
      singles.put(hook.slot(), new CapturedObject(object));
    }
  }

  /** Stores the object of a settled capture, without taking its class for the server's. */
  public void keepSettled(String slot, Object object) {
    // Looks for a proxy outside the lock, since that may ask the server's class loader.
    keepSettled(slot, object, Proxies.includes(object));
  }

  private synchronized void keepSettled(String slot, Object object, boolean isProxy) {
    var capture = settled.get(slot);
    if (capture == null) {
      capture = new SettledCapture();
      settled.put(slot, capture);
    }
    var kept = singles.get(slot);
    if (isProxy) {
      capture.recordProxy();
      return;
    } else if (capture.hasObject(settledSince != null) && kept != null && kept.isSameAs(object)) {
      return;
    }
    capture.recordObject(System.nanoTime(), settledSince != null);
    if (capture.isUnknown()) {
      release(slot);
    } else {
      singles.put(slot, new CapturedObject(object));
      unknown.remove(slot);
    }
  }

  /** Tells the settled captures of a start. Of several times for one start, the earliest counts. */
  public synchronized void settle(long nanos) {
    if (settledSince == null || nanos - settledSince < 0) {
      settledSince = nanos;
      for (var capture : settled.entrySet()) {
        capture.getValue().recordStart(nanos);
        if (capture.getValue().isUnknown()) {
          release(capture.getKey());
        }
      }
    }
  }

  /** Tells the settled captures of a stop, after which a new object replaces the last again. */
  public synchronized void unsettle() {
    if (settledSince != null) {
      for (var capture : settled.values()) {
        capture.recordStop(settledSince);
      }
      settledSince = null;
    }
  }

  private void release(String slot) {
    var known = holder;
    if (singles.remove(slot) != null && known != null) {
      known.release(slot);
    }
  }

  void setHolder(HeldCaptures holder) {
    this.holder = holder;
  }

  /** Returns what a settled capture has seen; null for nothing, and for any other capture. */
  public @Nullable SettledCapture settled(String slot) {
    return settled.get(slot);
  }

  /** Returns whether a settled capture is unknown, since a further object came after the start. */
  public boolean isAmbiguous(String slot) {
    var capture = settled.get(slot);
    return capture != null && capture.isUnknown();
  }

  /**
   * Returns whether this is the first of the product's classes whose hook has fired, or a newer
   * copy of it. In a profile without {@code started}, that class stands for the server.
   */
  private boolean isFirstOwnClass(Class<?> woven) {
    var known = started;
    var first = known == null ? null : known.get();
    return first == null || first.getName().equals(woven.getName());
  }

  private @Nullable Object ofRunningServer(String slot) {
    var kept = singles.get(slot);
    return kept == null || kept.isOutdated() ? null : kept.peek();
  }

  /**
   * Marks the object under this name as that of a stopped server, so that even a hook with {@code
   * "keep": "first"} replaces it. Until then it stays readable, since the next server may share it.
   */
  void setOutdated(String slot) {
    var kept = singles.get(slot);
    if (kept != null) {
      kept.setOutdated();
    }
  }

  /** Records a start at this value of {@link System#nanoTime}, unless the server is running. */
  public synchronized void recordStart(long nanos) {
    settle(nanos);
    if (!isRunning) {
      isRunning = true;
      startNanos = nanos;
      for (var kept : singles.values()) {
        kept.recordStart();
      }
    }
  }

  /**
   * Records that a short profile's product starts again with its first captured object, since its
   * platform or port has kept serving. It has had no chance to build its other objects before this
   * start, so each of them may still be replaced.
   */
  public synchronized void recordStartByFirstObject() {
    for (var kept : singles.values()) {
      kept.forgetOrder();
    }
    for (var capture : settled.values()) {
      capture.forgetOrder();
    }
    recordStart(System.nanoTime());
  }

  /** Marks all single objects as those of a stopped server. */
  synchronized void recordStop() {
    unsettle();
    // After a start that has failed, every object came before the start.
    var start = isRunning ? startNanos : System.nanoTime();
    isRunning = false;
    for (var kept : singles.values()) {
      kept.recordStop(start);
    }
  }

  /** Returns whether {@code until} has fired for an object that this set did not have. */
  public boolean hasMissedRemoval(String slot) {
    var set = sets.get(slot);
    return set != null && set.hasMissedRemoval();
  }

  /** Returns whether the set with this name has an element. */
  boolean hasAny(String slot) {
    var set = sets.get(slot);
    return set != null && !set.isEmpty();
  }

  /**
   * Records that a hook could not provide the captured object or the counter with this name, so
   * that its value is unknown rather than absent or zero.
   */
  public void recordUnknown(String slot, String why) {
    unknown.put(slot, why);
  }

  /**
   * Returns why the captured object or the counter with this name is unknown; null if no failure is
   * recorded for it.
   */
  public @Nullable String whyUnknown(String slot) {
    return unknown.get(slot);
  }

  /**
   * Returns the objects that were captured under this name with {@code "keep": "all"} and have not
   * been garbage collected.
   */
  public List<Object> all(String slot) {
    var set = sets.get(slot);
    return set == null ? List.of() : set.liveElements();
  }

  /**
   * Stores a server that has started, unless an earlier server still runs. In that case the new
   * server is queued to take over.
   */
  private synchronized void keepFirstThatRuns(
      String slot, WeakReference<Class<?>> woven, Object server) {
    var running = slot.equals(runningSlot) ? single(slot) : null;
    if (running == null) {
      runningSlot = slot;
      started = woven;
      singles.put(slot, new CapturedObject(server));
    } else if (running != server) {
      var queue = queuedServers == null ? new ServerQueue() : queuedServers;
      queue.add(server, woven);
      queuedServers = queue;
    }
  }

  /**
   * Records that a server instance stops, and returns whether the product still runs: a different
   * instance than the reported one has stopped, or a queued instance takes over.
   *
   * @param stopping the instance that stops; null or an object of another class means that all stop
   */
  public synchronized boolean runsAfterStopOf(@Nullable Object stopping) {
    var slot = runningSlot;
    if (slot == null) {
      return false;
    }
    var running = single(slot);
    var queue = queuedServers;
    if (stopping != null && running != null) {
      if (stopping != running && (waits(stopping) || stopping.getClass() == running.getClass())) {
        if (queue != null) {
          queue.remove(stopping);
        }
        return true;
      }
      var next = stopping == running && queue != null ? queue.next() : null;
      if (next != null) {
        singles.put(slot, next.server());
        started = next.woven();
        return true;
      }
    }
    runningSlot = null;
    queuedServers = null;
    return false;
  }

  private synchronized boolean waits(Object server) {
    var queue = queuedServers;
    return queue != null && queue.contains(server);
  }

  private synchronized boolean waitsFor(String slot, Object server) {
    return slot.equals(runningSlot) && waits(server);
  }

  /**
   * Returns the object captured under this name, or a {@link ManyValues} for a set of objects; null
   * if nothing was captured or it is lost, as by garbage collection.
   */
  public @Nullable Object get(String slot) {
    var set = sets.get(slot);
    if (set == null) {
      return single(slot);
    }
    var liveElements = set.liveElements();
    return liveElements.isEmpty() && isGone(slot) ? null : new ManyValues(liveElements);
  }

  /**
   * Returns whether what was captured under this name is lost, because it was garbage collected or
   * there were too many objects. An emptied set is lost only if it held started servers and no stop
   * was seen: a program may drop its server's object and still serve.
   */
  public boolean isGone(String slot) {
    return isFull(slot) || findGoneObject(slot) != null;
  }

  /**
   * Returns whether too many objects were captured under this name, so that all were dropped and
   * their number is unknown.
   */
  public boolean isFull(String slot) {
    var set = sets.get(slot);
    return set != null && set.isFull();
  }

  /**
   * Returns the entry, with its timestamps, of the object captured under this name if it has been
   * garbage collected; otherwise null.
   */
  public @Nullable CapturedObject findGoneObject(String slot) {
    var set = sets.get(slot);
    if (set != null && !set.liveElements().isEmpty()) {
      return null;
    }
    var kept = singles.get(slot);
    return kept == null || kept.object() != null ? null : kept;
  }

  /**
   * Returns whether this very object (by identity) is captured under this name. A server that is
   * queued to take over from the running one counts too.
   */
  public boolean holds(String slot, @Nullable Object object) {
    if (object == null) {
      return false;
    }
    var set = sets.get(slot);
    return set == null
        ? single(slot) == object || (queuedServers != null && waitsFor(slot, object))
        : set.contains(object);
  }

  public LoadersInUse loaders() {
    return loaders;
  }

  public @Nullable Class<?> hostClass() {
    var reference = started == null ? latest : started;
    return reference == null ? null : reference.get();
  }

  /**
   * Returns the class loader of the server: null for the boot loader or when nothing was captured.
   */
  public @Nullable ClassLoader loader() {
    var woven = hostClass();
    return woven == null ? null : woven.getClassLoader();
  }

  /** Returns the single object under this name, without noting that it was seen. */
  public @Nullable Object peek(String slot) {
    var kept = singles.get(slot);
    return kept == null ? null : kept.peek();
  }

  @Nullable Object single(String slot) {
    var kept = singles.get(slot);
    return kept == null ? null : kept.object();
  }
}
