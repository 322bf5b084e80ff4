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
 * The objects that one profile has captured in this JVM. It holds all but plain values weakly;
 * {@link Retention} decides which of them are kept alive. It distinguishes an object that is gone
 * from one that was never captured: only the latter says something about the server.
 *
 * <p>The server's threads fill it, in a few instructions; the agent's threads read it.
 */
public final class CapturedObjects {

  /** Single objects, and of a set the one that has started last. */
  private final Map<String, CapturedObject> singles;

  private final Map<String, WeakIdentitySet> sets;

  /** Why a hook could not read what it takes or tests, by its slot. */
  private final Map<String, String> unknown;

  /** The class whose hook fired last, which counts until the server has started. */
  private volatile @Nullable WeakReference<Class<?>> latest;

  /**
   * The class whose hook said "started": the agent reads the server through its class loader and
   * jar.
   */
  private volatile @Nullable WeakReference<Class<?>> started;

  /** The slot of the first server that has started, from then until it stops. */
  private @Nullable String runningSlot;

  private volatile @Nullable Succession succession;

  public CapturedObjects() {
    singles = new ConcurrentHashMap<>();
    sets = new ConcurrentHashMap<>();
    unknown = new ConcurrentHashMap<>(0);
  }

  /** The same objects, to be read through one application's copy of a woven class. */
  CapturedObjects(CapturedObjects all, Class<?> woven) {
    singles = all.singles;
    sets = all.sets;
    unknown = all.unknown;
    latest = new WeakReference<>(woven);
  }

  /** Keeps the object that a hook has captured. */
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
        // The server itself has reported the stop, so an empty set is correct.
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

  /** A hook has missed something, so neither what its slot has nor that it is empty is true. */
  public void recordUnknown(String slot, String why) {
    unknown.put(slot, why);
  }

  /** Why a capture or a counter is unknown; null unless its hook has missed something. */
  public @Nullable String whyUnknown(String slot) {
    return unknown.get(slot);
  }

  /** The living objects of a slot that keeps all. */
  public List<Object> all(String slot) {
    var set = sets.get(slot);
    return set == null ? List.of() : set.liveElements();
  }

  /** The server that has started stays the server while it runs; a later one waits. */
  private synchronized void keepFirstThatRuns(
      String slot, WeakReference<Class<?>> woven, Object server) {
    var running = slot.equals(runningSlot) ? single(slot) : null;
    if (running == null) {
      runningSlot = slot;
      started = woven;
      singles.put(slot, new CapturedObject(server));
    } else if (running != server) {
      var line = succession == null ? new Succession() : succession;
      line.add(server, woven);
      succession = line;
    }
  }

  /**
   * Takes note of a stop, and tells whether a server still runs: the stop was that of a later one,
   * or a later one takes over.
   *
   * @param stopping what the hook has captured. If it is of another kind than the servers, it does
   *     not tell which one stops, so all do
   */
  public synchronized boolean runsAfterStopOf(@Nullable Object stopping) {
    var slot = runningSlot;
    if (slot == null) {
      return false;
    }
    var running = single(slot);
    var line = succession;
    if (stopping != null && running != null) {
      if (stopping != running && (waits(stopping) || stopping.getClass() == running.getClass())) {
        if (line != null) {
          line.remove(stopping);
        }
        return true;
      }
      var next = stopping == running && line != null ? line.next() : null;
      if (next != null) {
        singles.put(slot, next.server());
        started = next.woven();
        return true;
      }
    }
    runningSlot = null;
    succession = null;
    return false;
  }

  private synchronized boolean waits(Object server) {
    var line = succession;
    return line != null && line.contains(server);
  }

  private synchronized boolean waitsFor(String slot, Object server) {
    return slot.equals(runningSlot) && waits(server);
  }

  /** The object in a slot, {@link ManyValues} for a set, null while there is none. */
  @Nullable Object get(String slot) {
    var set = sets.get(slot);
    if (set == null) {
      return single(slot);
    }
    var liveElements = set.liveElements();
    return liveElements.isEmpty() && isGone(slot) ? null : new ManyValues(liveElements);
  }

  /**
   * Whether a slot had too many objects to keep, or one that the garbage collector has taken. The
   * latter does not apply to slots that keep all living objects, since that is how objects leave
   * them. The exception is a slot for objects that have started: if all are gone without a stop,
   * the server still runs but cannot be read. For example, a program may drop its {@code Undertow}
   * at once, and still serve with it.
   */
  boolean isGone(String slot) {
    return isFull(slot) || findGoneObject(slot) != null;
  }

  /** Whether a slot had too many objects to keep. How many there are is then unknown. */
  public boolean isFull(String slot) {
    var set = sets.get(slot);
    return set != null && set.isFull();
  }

  /** When an object was captured and last seen, if it is gone now. */
  @Nullable CapturedObject findGoneObject(String slot) {
    var set = sets.get(slot);
    if (set != null && !set.liveElements().isEmpty()) {
      return null;
    }
    var kept = singles.get(slot);
    return kept == null || kept.object() != null ? null : kept;
  }

  /** Whether a slot holds this very object: alone, among others, or as a server that waits. */
  public boolean holds(String slot, @Nullable Object object) {
    if (object == null) {
      return false;
    }
    var set = sets.get(slot);
    return set == null
        ? single(slot) == object || (succession != null && waitsFor(slot, object))
        : set.contains(object);
  }

  @Nullable Class<?> hostClass() {
    var reference = started == null ? latest : started;
    return reference == null ? null : reference.get();
  }

  /** The class loader of the server: null for the boot loader or when nothing was captured. */
  public @Nullable ClassLoader loader() {
    var woven = hostClass();
    return woven == null ? null : woven.getClassLoader();
  }

  /** The object of a capture that keeps one; null while there is none. */
  @Nullable Object single(String slot) {
    var kept = singles.get(slot);
    return kept == null ? null : kept.object();
  }
}
