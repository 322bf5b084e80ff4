package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects that the hooks of one profile have captured in this JVM, each under a name (its
 * slot). It holds them weakly, apart from single small values such as numbers; {@link Retention}
 * decides which are kept alive. It distinguishes an object that was garbage collected from one that
 * was never captured: only the latter says something about the server.
 *
 * <p>The server's threads fill it, in a few instructions; the agent's threads read it.
 */
public final class CapturedObjects {

  /**
   * The captured object for each name that keeps a single object. For a name that keeps a set of
   * started servers, the server that started last.
   */
  private final Map<String, CapturedObject> singles;

  private final Map<String, WeakIdentitySet> sets;

  /** Why a hook could not read the value that it captures or tests, by the name of its capture. */
  private final Map<String, String> unknown;

  /**
   * The class whose hook fired last. Until the server has started, the agent reads through this
   * class's loader.
   */
  private volatile @Nullable WeakReference<Class<?>> latest;

  /**
   * The class whose hook signaled the start. The agent reads the server through this class's loader
   * and jar.
   */
  private volatile @Nullable WeakReference<Class<?>> started;

  /**
   * The name of the capture that holds the running server, if the profile keeps the first that
   * starts; null before its start and after its stop.
   */
  private @Nullable String runningSlot;

  private volatile @Nullable ServerQueue queuedServers;

  public CapturedObjects() {
    singles = new ConcurrentHashMap<>();
    sets = new ConcurrentHashMap<>();
    unknown = new ConcurrentHashMap<>(0);
  }

  /**
   * Creates a view of the same captured objects that looks up classes and resources through the
   * class loader of {@code woven}, one application's copy of a hooked class.
   */
  CapturedObjects(CapturedObjects all, Class<?> woven) {
    singles = all.singles;
    sets = all.sets;
    unknown = all.unknown;
    latest = new WeakReference<>(woven);
  }

  public void keep(Hook hook, Class<?> woven, @Nullable Object object) {
    var reference = new WeakReference<Class<?>>(woven);
    latest = reference;
    if (hook.meaning() == Meaning.STARTED) {
      if (hook.effect() == Effect.KEEP_FIRST && object != null) {
        keepFirstThatRuns(hook.slot(), reference, object);
        return;
      }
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
        // The server has reported its stop, so forget the last started server too: otherwise the
        // empty set would later pass for garbage collected.
        singles.remove(hook.slot());
      } else {
        set.add(object);
        if (hook.meaning() == Meaning.STARTED) {
          singles.put(hook.slot(), new CapturedObject(object));
        }
      }
    } else if (effect == Effect.KEEP_LATEST || single(hook.slot()) == null) {
      singles.put(hook.slot(), new CapturedObject(object));
      if (effect == Effect.KEEP_LATEST) {
        unknown.remove(hook.slot());
      }
    }
  }

  /**
   * Marks a capture or a counter as unknown because its hook could not read a value, so that
   * neither its content nor its being empty can be trusted.
   */
  public void recordUnknown(String slot, String why) {
    unknown.put(slot, why);
  }

  /**
   * Returns why a capture or a counter is unknown because its hook could not read a value; null if
   * there was no such failure.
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
   * Records that one server instance stops. Returns true if the reported instance still runs, since
   * another one has stopped, or if a queued instance takes over from it.
   *
   * @param stopping the object that the stop hook has captured. If it is null or of another class
   *     than the servers, all count as stopped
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
   * Returns the object captured under this name, a {@link ManyValues} if the name keeps a set, or
   * null if there is none.
   */
  @Nullable Object get(String slot) {
    var set = sets.get(slot);
    if (set == null) {
      return single(slot);
    }
    var liveElements = set.liveElements();
    return liveElements.isEmpty() && isGone(slot) ? null : new ManyValues(liveElements);
  }

  /**
   * Returns whether a capture has lost its content: it had too many objects to keep, or its object
   * was garbage collected. A set of objects is not lost by becoming empty, unless it is a set of
   * started servers and none has reported a stop: a program may drop its {@code Undertow} at once,
   * and still serve with it.
   */
  boolean isGone(String slot) {
    return isFull(slot) || findGoneObject(slot) != null;
  }

  /** Returns whether a capture had too many objects to keep. How many there are is then unknown. */
  public boolean isFull(String slot) {
    var set = sets.get(slot);
    return set != null && set.isFull();
  }

  /**
   * Returns the entry (with its timestamps) of the object captured under this name if that object
   * has been garbage collected; otherwise null.
   */
  @Nullable CapturedObject findGoneObject(String slot) {
    var set = sets.get(slot);
    if (set != null && !set.liveElements().isEmpty()) {
      return null;
    }
    var kept = singles.get(slot);
    return kept == null || kept.object() != null ? null : kept;
  }

  /**
   * Returns whether this very object was captured under this name: alone, in a set, or as a server
   * that waits to take over from the running one.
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

  @Nullable Class<?> hostClass() {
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

  @Nullable Object single(String slot) {
    var kept = singles.get(slot);
    return kept == null ? null : kept.object();
  }
}
